package io.aplomb.cluster.agent;

import io.aplomb.cluster.agent.AgentLibrary.Metadata;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Names and metadata of the agents of class {@code aplomb}. */
final class BuiltInAgents {

    /** The agent names, sorted. */
    static final List<String> NAMES = List.of("Filesystem", "IPaddr2", "Process", "Tomcat");

    private BuiltInAgents() {}

    /** Loads an agent's metadata from the class path. */
    static Metadata metadata(String type) {
        if (!NAMES.contains(type)) {
            return Metadata.none(
                    "there is no agent aplomb:" + type + "; available agents: " + NAMES);
        }
        String file = "/io/aplomb/cluster/agent/" + type + ".xml";
        try (var text = BuiltInAgents.class.getResourceAsStream(file)) {
            if (text == null) {
                throw new IllegalStateException(file + " is missing");
            }
            return Metadata.of(new String(text.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
