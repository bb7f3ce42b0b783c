package io.aplomb.cluster.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Interpreter for pcs command lines. Pure: the same request always gives the same result. */
public final class Pcs {

    /** Keyed by the first argument. */
    private static final Map<String, CommandSet> COMMANDS = commandSets();

    private static final Router ROUTER = new Router("", COMMANDS);

    private Pcs() {}

    private static Map<String, CommandSet> commandSets() {
        Map<String, CommandSet> commands = new TreeMap<>();
        commands.put("constraint", new ConstraintCommands());
        commands.put("acl", UnsupportedCommands::acl);
        commands.put("alert", new AlertCommands());
        commands.put("booth", UnsupportedCommands::booth);
        commands.put("client", UnsupportedCommands::client);
        commands.put("cluster", new ClusterCommands());
        commands.put("config", new ConfigCommands());
        commands.put("dr", UnsupportedCommands::recovery);
        commands.put("host", new HostCommands());
        commands.put("node", new NodeCommands());
        commands.put("pcsd", UnsupportedCommands::daemon);
        commands.put("property", new PropertyCommands());
        commands.put("qdevice", UnsupportedCommands::quorumDevice);
        commands.put("quorum", new QuorumCommands());
        commands.put("status", new StatusCommands());
        commands.put("ticket", UnsupportedCommands::ticket);
        commands.put("stonith", new StonithCommands());
        commands.put("tag", new TagCommands());
        commands.put("resource", new ResourceCommands());
        return commands;
    }

    /** Returns the top-level command names, sorted. */
    public static List<String> commands() {
        return List.copyOf(COMMANDS.keySet());
    }

    /** Runs a command line. */
    public static PcsResult run(PcsRequest request) {
        PcsOptions.Parsed parsed;
        try {
            parsed = PcsOptions.parse(request.args());
        } catch (InvalidCommand refusal) {
            List<String> lines = new ArrayList<>(refusal.lines());
            if (refusal.isUsage()) {
                lines.addAll(Usage.of(""));
            }
            return new PcsResult.Refused(lines);
        }
        PcsOptions options = parsed.options().onFile(!request.live());
        if (options.has("--help") || isHelp(parsed.args())) {
            return new PcsResult.Printed(help(parsed.args()), List.of());
        }
        Reports reports = new Reports(options.force());
        parsed.deprecations().forEach(reports::deprecation);
        return ROUTER.run(
                new Invocation(
                        request, parsed.args(), options, reports, new CibEdit(request.cib())));
    }

    private static boolean isHelp(List<String> args) {
        return (!args.isEmpty() && args.getFirst().equals("help"))
                || (args.size() > 1 && args.get(1).equals("help"));
    }

    private static String help(List<String> args) {
        List<String> topic = new ArrayList<>(args);
        topic.remove("help");
        List<String> lines = new ArrayList<>(Usage.of(String.join(" ", topic)));
        if (lines.size() == 1) {
            lines.add(
                    "    Aplomb does this differently; run 'pcs "
                            + topic.getFirst()
                            + "' for details.");
        }
        return String.join("\n", lines) + "\n";
    }
}
