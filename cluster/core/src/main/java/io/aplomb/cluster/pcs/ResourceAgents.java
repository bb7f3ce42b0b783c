package io.aplomb.cluster.pcs;

import io.aplomb.base.Suggestions;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Resolves the agent that a command names, and loads its metadata. */
final class ResourceAgents {

    private ResourceAgents() {}

    /** Resolves a full or short agent name. */
    static AgentName name(String text, Invocation call) {
        try {
            return text.contains(":")
                    ? AgentName.parse(text)
                    : AgentName.guess(text, call.agents(), call.reports());
        } catch (InvalidCommand refusal) {
            throw refusal.withReport(Reports.UNABLE);
        }
    }

    /**
     * Returns the agent's metadata, or empty if the agent is missing and {@code --force} is set.
     *
     * @throws InvalidCommand if the agent is missing and {@code --force} is not set
     */
    static Optional<AgentMetadata> metadata(AgentName name, Invocation call) {
        return switch (call.agents().lookup(name.full())) {
            case AgentCatalog.Found found -> Optional.of(found.metadata());
            case AgentCatalog.Absent absent -> {
                call.reports().forceable(notInstalledMessage(name, absent));
                suggest(name, call);
                call.reports().stopOnErrors();
                yield Optional.empty();
            }
        };
    }

    /** Suggests a similar name for a missing agent. */
    private static void suggest(AgentName name, Invocation call) {
        Suggestions.nearest(name.full(), call.agents().names())
                .ifPresent(near -> call.reports().note("Hint: did you mean '" + near + "'?"));
    }

    static String notInstalledMessage(AgentName name, AgentCatalog.Absent absent) {
        return "Agent '"
                + name.full()
                + "' is not installed or does not provide valid metadata: "
                + absent.reason();
    }

    /** Returns placeholder metadata for a missing agent. */
    static AgentMetadata unknown(AgentName name) {
        return new AgentMetadata(name.full(), "1.0", "", "", List.of(), List.of());
    }

    /**
     * Reports clone options that the agent does not support.
     *
     * @param of a message suffix that names the resource if there are several; may be empty
     */
    static void checkClone(
            Map<String, String> options,
            AgentName name,
            Optional<AgentMetadata> known,
            String of,
            Invocation call) {
        if (!name.isOcf() && !name.standard().equals("aplomb")) {
            for (String option : List.of("globally-unique", "promotable")) {
                if (Validation.isTrue(options.getOrDefault(option, "0"))) {
                    call.reports().error(incompatible(option, name, of));
                }
            }
            return;
        }
        boolean cannotPromote =
                known.isPresent()
                        && known.get().version().equals("1.1")
                        && !(known.get().hasAction("promote") && known.get().hasAction("demote"));
        if (cannotPromote && Validation.isTrue(options.getOrDefault("promotable", "0"))) {
            call.reports().forceable(incompatible("promotable", name, of));
        }
    }

    private static String incompatible(String option, AgentName name, String of) {
        return "Clone option '"
                + option
                + "' is not compatible with '"
                + name.full()
                + "' resource agent"
                + of;
    }
}
