package io.aplomb.cluster.pcs;

import io.aplomb.cluster.pcs.ClusterRequest.HistoryAction;
import io.aplomb.cluster.pcs.ClusterRequest.Subject;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Implements {@code pcs stonith}, which manages fence devices. */
final class StonithCommands implements CommandSet {

    private static final String CLASS = "stonith:";
    private static final String WATCHDOG =
            "SBD is not needed: each node's lease watchdog stops its resources"
                    + " when its lease expires, and feeds the machine's watchdog device if"
                    + " there is one";

    private static final Router HISTORY =
            new Router(
                    "stonith history",
                    Map.of(
                            "show", call -> history(HistoryAction.SHOW, call),
                            "cleanup", call -> history(HistoryAction.CLEANUP, call),
                            "update", call -> history(HistoryAction.UPDATE, call)),
                    "show");

    private static final Router ROUTER =
            new Router(
                    "stonith",
                    Map.ofEntries(
                            Map.entry("create", ResourceCreate::device),
                            Map.entry("update", ResourceUpdate::update),
                            Map.entry("meta", ResourceUpdate::meta),
                            Map.entry("delete", new ResourceDelete()),
                            Map.entry("remove", new ResourceDelete()),
                            Map.entry("enable", ResourceStateCommands::enable),
                            Map.entry("disable", StonithCommands::disable),
                            Map.entry("list", StonithCommands::list),
                            Map.entry(
                                    "op",
                                    new Router(
                                            "stonith op",
                                            Map.of(
                                                    "add", OperationCommands::add,
                                                    "delete", OperationCommands::delete,
                                                    "remove", OperationCommands::delete))),
                            Map.entry("config", StonithCommands::config),
                            Map.entry("describe", StonithCommands::describe),
                            Map.entry("show", ResourceRuntime::show),
                            Map.entry("level", FencingLevels.router()),
                            Map.entry("fence", StonithCommands::fence),
                            Map.entry("confirm", StonithCommands::confirm),
                            Map.entry("history", HISTORY),
                            Map.entry("sbd", call -> ClusterCommands.refused(call, WATCHDOG)),
                            Map.entry("status", StonithCommands::status)),
                    "status");

    /** Commands shared with {@code pcs resource}. */
    private static final Set<String> OF_RESOURCES =
            Set.of("cleanup", "refresh", "failcount", "defaults");

    @Override
    public PcsResult run(Invocation call) {
        boolean shared =
                !call.args().isEmpty()
                        && (OF_RESOURCES.contains(call.arg(0))
                                || (call.args().size() > 1
                                        && call.arg(0).equals("op")
                                        && call.arg(1).equals("defaults")));
        return shared ? new ResourceCommands().run(call) : ROUTER.run(call);
    }

    /**
     * {@code config [--output-format text|cmd|json] [DEVICE...]}. The text format also lists the
     * levels.
     */
    private static PcsResult config(Invocation call) {
        boolean text = call.options().outputFormat("cmd", "json", "text").equals("text");
        if (!text) {
            call.reports().warning("Only 'text' output format is supported for stonith levels");
        }
        PcsResult result = ResourceConfig.stonith(call);
        List<String> levels = text ? FencingLevels.lines(call.cib()) : List.of();
        if (levels.isEmpty() || !(result instanceof PcsResult.Printed printed)) {
            return result;
        }
        StringBuilder out = new StringBuilder(printed.output()).append("\nFencing Levels:\n");
        levels.forEach(line -> out.append(' ').append(line).append('\n'));
        return call.printed(out.toString());
    }

    /** {@code describe AGENT [--full]}. */
    private static PcsResult describe(Invocation call) {
        call.options().only("--full");
        call.expectArgs(1, 1);
        return AgentCommands.describe(AgentName.parse(CLASS + call.arg(0)), call);
    }

    private static PcsResult disable(Invocation call) {
        boolean checked =
                Stream.of("--safe", "--no-strict", "--simulate").anyMatch(call.options()::has);
        if (checked && !call.args().isEmpty()) {
            call.reports()
                    .deprecation(
                            "Options '--safe', '--no-strict' and '--simualte' are deprecated and"
                                    + " will be removed in a future release.");
        }
        return ResourceStateCommands.disable(call);
    }

    /** {@code list [FILTER] [--nodesc]}. */
    private static PcsResult list(Invocation call) {
        call.options().only("--nodesc", "--output-format");
        call.expectArgs(0, 1);
        String filter = call.args().isEmpty() ? "" : call.arg(0).toLowerCase(Locale.ROOT);
        StringBuilder out = new StringBuilder();
        for (String name : call.agents().names().stream().sorted().toList()) {
            if (!name.startsWith(CLASS) || !name.toLowerCase(Locale.ROOT).contains(filter)) {
                continue;
            }
            out.append(name.substring(CLASS.length()));
            String description = call.options().has("--nodesc") ? "" : description(name, call);
            out.append(description.isEmpty() ? "" : " - " + description).append('\n');
        }
        if (out.isEmpty()) {
            throw InvalidCommand.because(
                    filter.isEmpty()
                            ? "No stonith agents available. Do you have fence agents installed?"
                            : "No stonith agents matching the filter.");
        }
        boolean json = call.options().outputFormat("text", "json").equals("json");
        return call.printed(
                json ? PcsJson.text(out.toString().lines().toList()) + "\n" : out.toString());
    }

    private static String description(String name, Invocation call) {
        return call.agents().lookup(name) instanceof AgentCatalog.Found(AgentMetadata metadata)
                ? metadata.shortDescription().replace('\n', ' ')
                : "";
    }

    private static PcsResult status(Invocation call) {
        return StatusCommands.resources(Subject.FENCING, call);
    }

    /** {@code fence NODE [--off]}. */
    private static PcsResult fence(Invocation call) {
        call.options().only("--off");
        if (call.args().size() != 1) {
            throw InvalidCommand.because("must specify one (and only one) node to fence");
        }
        return ClusterCommands.delegate(
                new ClusterRequest.Fence(call.arg(0), call.options().has("--off")), call);
    }

    /** {@code confirm NODE --force}: the operator asserts that the node is off. */
    private static PcsResult confirm(Invocation call) {
        call.options().only("--force");
        if (call.args().size() != 1) {
            throw InvalidCommand.because("must specify one (and only one) node to confirm fenced");
        }
        if (!call.options().force()) {
            throw InvalidCommand.because(
                    ("If node '%s' is not powered off or it does have access to shared resources,"
                                    + " data corruption and/or cluster failure may occur, use"
                                    + " --force to override")
                            .formatted(call.arg(0)));
        }
        return ClusterCommands.delegate(new ClusterRequest.ConfirmOff(call.arg(0)), call);
    }

    private static PcsResult history(HistoryAction action, Invocation call) {
        call.options().only("--output-format");
        call.expectArgs(0, action == HistoryAction.UPDATE ? 0 : 1);
        return ClusterCommands.delegate(
                new ClusterRequest.FencingHistory(
                        action,
                        call.args().isEmpty() ? "" : call.arg(0),
                        call.options().outputFormat("text", "json").equals("json")),
                call);
    }
}
