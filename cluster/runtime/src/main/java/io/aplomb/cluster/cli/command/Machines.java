package io.aplomb.cluster.cli.command;

import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.cluster.cli.status.Starts;
import io.aplomb.cluster.pcs.ClusterOrder;
import java.util.Map;

/** Executes the requests that act on local or remote machines instead of the replicated state. */
public interface Machines {
    /** Returns an implementation that rejects all requests, for processes other than the daemon. */
    static Machines none() {
        return (_, _) -> {
            throw CommandFailure.because("this command requires the daemon: aplomb daemon");
        };
    }

    /** Returns the machine-level commands that pcs does not have, keyed by their leading arguments. */
    default Map<String, Tool> words() {
        return Map.of();
    }

    /** Returns the boot settings of this machine. */
    default Starts starts() {
        return new Starts(false, false);
    }

    /** Executes a machine-level request. @return the exit code */
    int carryOut(ClusterOrder order, ToolCall call) throws CommandFailure, InterruptedException;
}
