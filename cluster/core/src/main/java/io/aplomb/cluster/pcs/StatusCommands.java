package io.aplomb.cluster.pcs;

import io.aplomb.cluster.pcs.ClusterRequest.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Implements {@code pcs status}, for a running cluster or the status section of a file. */
final class StatusCommands implements CommandSet {

    private static final Router ROUTER =
            new Router(
                    "status",
                    Map.of(
                            "status",
                            StatusCommands::all,
                            "cluster",
                            StatusCommands::cluster,
                            "corosync",
                            call -> plain(Subject.MEMBERSHIP, call),
                            "nodes",
                            StatusCommands::nodes,
                            "pcsd",
                            StatusCommands::daemons,
                            "quorum",
                            call -> plain(Subject.QUORUM, call),
                            "resources",
                            call -> resources(Subject.RESOURCES, call),
                            "xml",
                            StatusCommands::xml,
                            "booth",
                            call -> ClusterCommands.refused(call, UnsupportedCommands.ADVICE),
                            "qdevice",
                            call -> ClusterCommands.refused(call, QuorumCommands.WITNESS)),
                    "status");

    @Override
    public PcsResult run(Invocation call) {
        return ROUTER.run(call);
    }

    private static PcsResult show(Subject subject, List<String> names, Invocation call) {
        return ClusterCommands.delegate(
                new ClusterRequest.Show(
                        subject,
                        names,
                        call.options().has("--full"),
                        call.options().has("--hide-inactive"),
                        call.options().outputFormat("text", "json")),
                call);
    }

    /** {@code status [status] [--full] [--hide-inactive]}. */
    private static PcsResult all(Invocation call) {
        call.options()
                .only("--hide-inactive", "--full", "-f", "--request-timeout", "--output-format");
        call.expectArgs(0, 0);
        return show(Subject.ALL, List.of(), call);
    }

    private static PcsResult xml(Invocation call) {
        call.options().only("-f", "--output-format");
        call.expectArgs(0, 0);
        return show(Subject.XML, List.of(), call);
    }

    /** {@code status cluster}, {@code cluster status}. */
    static PcsResult cluster(Invocation call) {
        call.options().only("-f", "--request-timeout", "--output-format");
        call.expectArgs(0, 0);
        return show(Subject.CLUSTER, List.of(), call);
    }

    /** {@code status pcsd}, {@code pcsd status}. */
    static PcsResult daemons(Invocation call) {
        call.options().only("--request-timeout", "--output-format");
        return show(Subject.DAEMONS, call.args(), call);
    }

    /** Shows a subject that takes no arguments. */
    static PcsResult plain(Subject subject, Invocation call) {
        call.options().only("--output-format");
        call.expectArgs(0, 0);
        return show(subject, List.of(), call);
    }

    private static PcsResult nodes(Invocation call) {
        call.options().only("-f", "--output-format");
        call.expectArgs(0, 1);
        Subject subject =
                switch (call.args().isEmpty() ? "" : call.arg(0)) {
                    case "" -> Subject.NODES;
                    case "corosync" -> Subject.NODES_MEMBERSHIP;
                    case "both" -> Subject.NODES_BOTH;
                    case "config" -> Subject.NODES_CONFIGURED;
                    default -> throw InvalidCommand.usage();
                };
        return show(subject, List.of(), call);
    }

    /** {@code [ID | TAG] [node=NODE] [--hide-inactive]}, for resources or fence devices. */
    static PcsResult resources(Subject subject, Invocation call) {
        call.options().only("-f", "--hide-inactive", "--output-format");
        call.expectArgs(0, 2);
        List<String> names = new ArrayList<>();
        boolean node = false;
        for (String arg : call.args()) {
            boolean isNode = arg.startsWith("node=") && arg.length() > "node=".length();
            if (arg.contains("=") && (!isNode || node)) {
                throw InvalidCommand.because(
                        "missing value of 'node' option or unknown option '" + arg + "'");
            }
            if (!isNode && !names.isEmpty() && !names.getLast().startsWith("node=")) {
                throw InvalidCommand.because("missing value of '" + arg + "' option");
            }
            node |= isNode;
            names.add(arg);
        }
        return show(subject, names, call);
    }
}
