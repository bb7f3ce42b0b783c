package io.aplomb.cluster.pcs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Implements {@code pcs resource list, describe, standards, providers, agents}. */
final class AgentCommands {

    private AgentCommands() {}

    private static List<String> sortedIgnoringCase(Set<String> values) {
        List<String> sorted = new ArrayList<>(values);
        sorted.sort(
                Comparator.comparing((String value) -> value.toLowerCase(Locale.ROOT))
                        .thenComparing(Comparator.naturalOrder()));
        return sorted;
    }

    private static PcsResult listed(List<String> values, Invocation call) {
        return call.printed(
                call.options().outputFormat("text", "json").equals("json")
                        ? PcsJson.text(values) + "\n"
                        : String.join("\n", values) + "\n");
    }

    static PcsResult standards(Invocation call) {
        call.options().only("--output-format");
        call.expectArgs(0, 0);
        Set<String> standards = new LinkedHashSet<>();
        AgentName.all(call.agents()).forEach(agent -> standards.add(agent.standard()));
        if (standards.isEmpty()) {
            throw InvalidCommand.because("No standards found");
        }
        return listed(sortedIgnoringCase(standards), call);
    }

    static PcsResult providers(Invocation call) {
        call.options().only("--output-format");
        call.expectArgs(0, 0);
        Set<String> providers = new LinkedHashSet<>();
        for (AgentName agent : AgentName.all(call.agents())) {
            if (agent.isOcf()) {
                providers.add(agent.provider());
            }
        }
        if (providers.isEmpty()) {
            throw InvalidCommand.because("No OCF providers found");
        }
        return listed(sortedIgnoringCase(providers), call);
    }

    static PcsResult agents(Invocation call) {
        call.options().only("--output-format");
        call.expectArgs(0, 1);
        String wanted = call.args().isEmpty() ? "" : call.arg(0) + ":";
        Set<String> types = new LinkedHashSet<>();
        for (AgentName agent : AgentName.all(call.agents())) {
            if (agent.full().startsWith(wanted) && !(wanted.isEmpty() && agent.isStonith())) {
                types.add(agent.type());
            }
        }
        if (types.isEmpty()) {
            throw InvalidCommand.because(
                    "No agents found" + (wanted.isEmpty() ? "" : " for " + call.arg(0)));
        }
        return listed(sortedIgnoringCase(types), call);
    }

    static PcsResult list(Invocation call) {
        call.options().only("--nodesc", "--output-format");
        call.expectArgs(0, 1);
        String filter = call.args().isEmpty() ? "" : call.arg(0).toLowerCase(Locale.ROOT);
        boolean described = !call.options().has("--nodesc");
        Set<String> names = new TreeSet<>();
        for (AgentName agent : AgentName.all(call.agents())) {
            if (!agent.isStonith() && agent.full().toLowerCase(Locale.ROOT).contains(filter)) {
                names.add(agent.full());
            }
        }
        List<String> found = new ArrayList<>();
        for (String name : names) {
            found.add(described ? withDescription(name, call.agents()) : name);
        }
        if (found.isEmpty()) {
            throw InvalidCommand.because(
                    filter.isEmpty()
                            ? "No resource agents available. Do you have resource agents"
                                    + " installed?"
                            : "No resource agents matching the filter.");
        }
        return listed(found, call);
    }

    private static String withDescription(String name, AgentCatalog agents) {
        return switch (agents.lookup(name)) {
            case AgentCatalog.Found found -> heading(name, found.metadata());
            case AgentCatalog.Absent absent -> name;
        };
    }

    private static String heading(String name, AgentMetadata agent) {
        String description = agent.shortDescription().replace('\n', ' ').strip();
        return description.isEmpty() ? name : name + " - " + description;
    }

    static PcsResult describe(Invocation call) {
        call.options().only("--full");
        call.expectArgs(1, 1);
        String requested = call.arg(0);
        AgentName name =
                requested.contains(":")
                        ? ResourceAgents.name(requested, call)
                        : AgentName.guess(requested, call.agents(), call.reports());
        if (name.isStonith()) {
            call.reports()
                    .deprecation(
                            StonithMismatch.of("stonith / fence agents", "pcs stonith describe"));
        }
        return describe(name, call);
    }

    /** Prints the description of a resource or fence agent. */
    static PcsResult describe(AgentName name, Invocation call) {
        return switch (call.agents().lookup(name.full())) {
            case AgentCatalog.Found found ->
                    call.printed(text(name, found.metadata(), call.options().has("--full"), call));
            case AgentCatalog.Absent absent ->
                    throw InvalidCommand.because(ResourceAgents.notInstalledMessage(name, absent))
                            .withReport(Reports.UNABLE);
        };
    }

    private static String text(
            AgentName name, AgentMetadata requested, boolean full, Invocation call) {
        AgentMetadata agent = AgentParameters.complete(name, requested);
        List<String> lines = new ArrayList<>();
        lines.add(heading(name.isStonith() ? name.type() : name.full(), agent));
        if (!agent.longDescription().isBlank()) {
            lines.add("");
            lines.add(agent.longDescription().replace('\n', ' '));
        }
        List<String> parameters = new ArrayList<>();
        for (AgentMetadata.Parameter parameter : agent.parameters()) {
            if (full || !(parameter.advanced() || parameter.deprecated())) {
                parameters.add("  " + parameter(parameter));
            }
        }
        if (!parameters.isEmpty()) {
            lines.add("");
            lines.add(name.isStonith() ? "Stonith options:" : "Resource options:");
            lines.addAll(parameters);
        }
        lines.add("");
        lines.add("Default operations:");
        for (Map<String, String> operation : Operations.defaults(agent, false, call.cib())) {
            lines.add("  " + operation.get("name") + ":");
            for (String option :
                    List.of("interval", "start-delay", "timeout", "role", Operations.CHECK_LEVEL)) {
                String value = operation.getOrDefault(option, "");
                if (!value.isEmpty()) {
                    lines.add("    " + PairText.of(option, value));
                }
            }
        }
        return String.join("\n", lines) + "\n";
    }

    private static String parameter(AgentMetadata.Parameter parameter) {
        StringBuilder title = new StringBuilder(parameter.name());
        if (!parameter.deprecatedBy().isEmpty()) {
            title.append(" (deprecated by ")
                    .append(String.join(", ", parameter.deprecatedBy()))
                    .append(')');
        } else if (parameter.deprecated()) {
            title.append(" (deprecated)");
        }
        if (parameter.required()) {
            title.append(" (required)");
        }
        if (parameter.uniqueGroup().startsWith(AgentMetadata.Parameter.SINGLE_GROUP_PREFIX)) {
            title.append(" (unique)");
        } else if (!parameter.uniqueGroup().isEmpty()) {
            title.append(" (unique group: ").append(parameter.uniqueGroup()).append(')');
        }
        String description =
                parameter.longDescription().isBlank()
                        ? parameter.shortDescription()
                        : parameter.longDescription();
        title.append(": ")
                .append(
                        description.isBlank()
                                ? "No description available"
                                : description.replace('\n', ' '));
        if (!parameter.deprecation().isEmpty()) {
            title.append("DEPRECATED: ").append(parameter.deprecation());
        }
        return title.toString();
    }
}
