package io.aplomb.daemon.platform;

import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.host.control.BufferingCaller;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.host.rpc.Transport;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Client that reaches all machines of a platform. Thread-safe. */
public interface NodeClient extends Transport {
    /** The request of a local process to its daemon for the status of all machines. */
    Operation<Empty, PlatformSnapshot> SNAPSHOT =
            new Operation<>("machines.snapshot", Empty.class, PlatformSnapshot.class);

    /**
     * The request that a daemon pass a request on to a machine. The response is that machine's, as
     * JSON.
     */
    Operation<Forward, String> FORWARD =
            new Operation<>("machines.forward", Forward.class, String.class);

    /** The request that a daemon run a pcs command on behalf of a user. */
    Operation<PcsCommand, BufferingCaller.CommandResult> RUN_PCS =
            new Operation<>(
                    "machines.run-pcs", PcsCommand.class, BufferingCaller.CommandResult.class);

    /** A request, and the machine for which it is meant. */
    record Forward(String machine, Call call) {}

    /** A command line, and the user name to record in the history. */
    record PcsCommand(List<String> arguments, String author) {}

    /**
     * Returns the status of all machines.
     *
     * @return empty if there is no daemon, so this machine is standalone
     */
    Optional<PlatformSnapshot> snapshot() throws IOException;

    /**
     * Returns the recorded events of all machines, one per line.
     *
     * @return empty if there is no daemon
     */
    Optional<String> events() throws IOException;

    /**
     * Runs a pcs command.
     *
     * @param author the user name to record in the history
     * @throws NotListeningException if there is no daemon
     */
    BufferingCaller.CommandResult pcs(List<String> arguments, String author) throws IOException;
}
