package io.aplomb.cluster.watchdog;

import java.io.IOException;
import java.nio.file.Path;

/**
 * A service that shares the watchdog process with the lease. It has its own threads and its own
 * connection to the daemon, and it can start before the lease and end after it.
 *
 * <p>Its threads must be virtual or belong to a thread group that handles uncaught exceptions. An
 * uncaught exception in any other thread ends the process.
 */
public interface HostedService {
    /** No service: the process holds only the lease. */
    HostedService NONE = () -> State.UNUSED;

    /** The state of the service, which decides whether a process without a lease exits. */
    enum State {
        /** It has never run. The process waits a limited time for the daemon that started it. */
        UNUSED,
        /** It is running, so the process must not exit. */
        RUNNING,
        /** It has run and has stopped. */
        STOPPED
    }

    /** Returns the state. Called on the thread of the lease, so it must not block. */
    State state();

    /**
     * Makes the service available to the daemon. Called once, when the process is ready.
     *
     * @param directory the node's state directory
     * @param build identifies the program, as in {@link WatchdogProgram#isThisBuild}
     */
    default void open(Path directory, String build) throws IOException {}

    /** Removes the service's socket. Called just before the process exits. */
    default void close() throws IOException {}
}
