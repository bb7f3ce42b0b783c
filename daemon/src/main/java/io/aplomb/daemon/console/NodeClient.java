package io.aplomb.daemon.console;

import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.host.control.BufferingCaller;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Client that reaches all machines of a platform. Thread-safe. */
public interface NodeClient {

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

    /** Sends a request to a machine's {@link ConsoleRpcServices} and returns the response. */
    String ask(String machine, List<String> request) throws IOException;

    /**
     * Runs a pcs command.
     *
     * @param author the user name to record in the history
     * @throws NotListeningException if there is no daemon
     */
    BufferingCaller.CommandResult pcs(List<String> arguments, String author) throws IOException;
}
