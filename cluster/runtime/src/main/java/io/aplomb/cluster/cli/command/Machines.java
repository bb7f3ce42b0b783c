package io.aplomb.cluster.cli.command;

import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.cluster.cli.status.Starts;
import io.aplomb.cluster.pcs.ClusterOrder;
import java.util.Map;

/** What is done to machines, this one and others, rather than to what the cluster agreed on. */
public interface Machines {
    /** What there is in a process that is no daemon. */
    static Machines none() {
        return (_, _) -> {
            throw CommandFailure.because("this is done by the daemon: aplomb daemon");
        };
    }

    /** Words about machines that pcs does not have, by the first words that lead to them. */
    default Map<String, Tool> words() {
        return Map.of();
    }

    /** What starts with this machine. */
    default Starts starts() {
        return new Starts(false, false);
    }

    /**
     * Carries an order out that is about machines.
     *
     * @return the exit code
     */
    int carryOut(ClusterOrder order, ToolCall call) throws CommandFailure, InterruptedException;
}
