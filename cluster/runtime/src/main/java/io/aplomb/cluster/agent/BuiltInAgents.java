package io.aplomb.cluster.agent;

import io.aplomb.base.BundledText;
import io.aplomb.cluster.agent.AgentLibrary.Metadata;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.TreeMap;

/** Names and metadata of the agents of class {@code aplomb}, including those of other modules. */
final class BuiltInAgents {

    private static final List<String> OWN = List.of("Filesystem", "IPaddr2", "Process", "Tomcat");

    private BuiltInAgents() {}

    /** Returns new instances of the agents that other modules provide. */
    static List<ResourceAgent> provided() {
        return ServiceLoader.load(ResourceAgent.class).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    /** Returns the agent names, sorted. */
    static List<String> names() {
        return List.copyOf(classes().keySet());
    }

    /** Returns a class of each agent's package, by agent name. */
    private static Map<String, Class<?>> classes() {
        Map<String, Class<?>> all = new TreeMap<>();
        OWN.forEach(type -> all.put(type, BuiltInAgents.class));
        provided().forEach(agent -> all.putIfAbsent(agent.type(), agent.getClass()));
        return all;
    }

    /** Loads an agent's metadata from the class path. */
    static Metadata metadata(String type) {
        Class<?> owner = classes().get(type);
        if (owner == null) {
            return Metadata.none(
                    "there is no agent aplomb:" + type + "; available agents: " + names());
        }
        return Metadata.of(BundledText.of(owner, type + ".xml"));
    }
}
