package io.aplomb.daemon.platform;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.Action.NodeVerb;
import io.aplomb.api.platform.Action.ResourceVerb;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.cluster.cli.AdminCalls;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.databases.admin.DatabaseAdmin;
import io.aplomb.databases.failover.Change;
import io.aplomb.host.control.BufferingCaller;
import io.aplomb.host.rpc.AdminClient.NotListeningException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Executes node and resource actions as pcs commands, so that they appear in the cluster's history.
 */
final class ClusterActions {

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
                    case MOVE -> List.of("resource", "move-with-constraint");
                    case CLEAR -> List.of("resource", "clear");
                    case CLEANUP -> List.of("resource", "cleanup");
                    case ENABLE -> List.of("resource", "enable");
                    case DISABLE -> List.of("resource", "disable");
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
    ActionOutcome execute(Action.OfResource action, String author) throws IOException {
        if (action.verb() != ResourceVerb.SWITCHOVER) {
            return execute(arguments(action), author);
        }
        List<String> lines = new ArrayList<>();
        DatabaseAdmin databases =
                AdminCalls.client(
                        DatabaseAdmin.class,
                        DatabaseAdmin.PROGRAM,
                        call -> {
                            BufferingCaller.CommandResult result = daemon.pcs(call, author);
                            result.errors().lines().forEach(lines::add);
                            return result.output();
                        });
        String target = action.toNode().orElse("");
        try {
            databases.switchOver(
                    action.resource(),
                    new Change.Switchover(target, DatabaseAdmin.DRAIN.toMillis(), false));
            lines.add("%s is the primary of %s".formatted(target, action.resource()));
            return new ActionOutcome(true, String.join("\n", lines));
        } catch (CommandFailure refused) {
            return new ActionOutcome(false, refused.reason());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("the switchover was interrupted", interrupted);
        }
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
