package io.aplomb.daemon.platform;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.Action.NodeVerb;
import io.aplomb.api.platform.Action.ResourceVerb;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.ClusterOverview.NodeState;
import io.aplomb.api.platform.ClusterOverview.NodeStatus;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.host.control.BufferingCaller;
import io.aplomb.host.rpc.AdminClient.NotListeningException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Executes node and resource actions as pcs commands, so that they appear in the cluster's history.
 */
final class ClusterActions {

    /** The console says "Done" only if the resource has reached its state. It waits a minute. */
    private static final String WAIT = "--wait=45";

    private final NodeClient daemon;

    ClusterActions(NodeClient daemon) {
        this.daemon = daemon;
    }

    /** Returns the pcs arguments for a node action. */
    static List<String> arguments(Action.OfNode action) {
        NodeVerb verb = action.verb();
        List<String> arguments =
                switch (verb) {
                    case STANDBY -> List.of("node", "standby");
                    case UNSTANDBY -> List.of("node", "unstandby");
                    case MAINTENANCE -> List.of("node", "maintenance");
                    case UNMAINTENANCE -> List.of("node", "unmaintenance");
                    case START -> List.of("cluster", "start");
                    case STOP -> List.of("cluster", "stop");
                    case FENCE -> List.of("stonith", "fence");
                };
        return with(arguments, action.node());
    }

    /** Returns the pcs arguments for a resource action. */
    static List<String> arguments(Action.OfResource action) {
        ResourceVerb verb = action.verb();
        List<String> arguments =
                switch (verb) {
                    case MOVE -> List.of("resource", "move-with-constraint", WAIT);
                    case CLEAR -> List.of("resource", "clear");
                    case CLEANUP -> List.of("resource", "cleanup");
                    case ENABLE -> List.of("resource", "enable", WAIT);
                    case DISABLE -> List.of("resource", "disable", WAIT);
                    case RESTART -> List.of("resource", "restart");
                    case SWITCHOVER -> throw new IllegalArgumentException("pcs has no switchover");
                };
        List<String> all = with(arguments, action.resource());
        return verb == ResourceVerb.MOVE && action.toNode().isPresent()
                ? with(all, action.toNode().get())
                : all;
    }

    private static List<String> with(List<String> arguments, String more) {
        List<String> all = new ArrayList<>(arguments);
        all.add(more);
        return all;
    }

    /** Carries out a resource action. */
    ActionOutcome execute(Action.OfResource action, PlatformSnapshot now, String author)
            throws IOException {
        if (action.verb() != ResourceVerb.SWITCHOVER) {
            return execute(arguments(action), author);
        }
        Optional<String> node = nodeForDatabases(now);
        if (node.isEmpty()) {
            return new ActionOutcome(false, "no node that could move the primary is online");
        }
        return Switchovers.request(
                daemon, node.get(), action.resource(), action.toNode().orElse(""), author);
    }

    /** Returns the machine of the snapshot, or an online node if that machine is a witness. */
    private static Optional<String> nodeForDatabases(PlatformSnapshot now) {
        ClusterOverview cluster = now.cluster();
        return (cluster == null ? List.<NodeStatus>of() : cluster.nodes())
                .stream()
                        .filter(node -> !node.witness())
                        .filter(node ->
                                node.name().equals(now.self()) || node.state() == NodeState.ONLINE)
                        .map(NodeStatus::name)
                        .min(Comparator.comparing(name -> !name.equals(now.self())));
    }

    /** Runs the pcs command. */
    ActionOutcome execute(List<String> arguments, String author) throws IOException {
        try {
            BufferingCaller.CommandResult result = daemon.pcs(arguments, author);
            String text = text(result);
            return new ActionOutcome(result.code() == 0, text.isEmpty() ? "done" : text);
        } catch (NotListeningException noDaemon) {
            return new ActionOutcome(
                    false,
                    "no cluster daemon runs on this machine: systemctl start aplomb, or:"
                            + " aplomb daemon");
        }
    }

    /** Returns the command's output without the "Error:" and "Warning:" prefixes. */
    static String text(BufferingCaller.CommandResult result) {
        return (result.output() + result.errors())
                .lines()
                .map(line -> line.replaceFirst("^(Error|Warning): ", ""))
                .reduce((a, b) -> a + "\n" + b)
                .orElse("");
    }
}
