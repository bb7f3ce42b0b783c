package io.aplomb.lab.machine;

import io.aplomb.linux.Processes;
import io.aplomb.linux.SystemCallException;
import java.util.Collection;

/** The signals that a lab sends; see signal(7). */
public enum Signal {
    /** Reloads the configuration. */
    HUP(1),
    /** Kills the process immediately. */
    KILL(9),
    /** User-defined; keepalived dumps its state. */
    USR1(10),
    /** User-defined; keepalived dumps its statistics. */
    USR2(12),
    /** Requests a graceful shutdown. */
    TERM(15),
    /** Resumes a stopped process. */
    CONT(18),
    /** Suspends the process until {@link #CONT}. */
    STOP(19);

    private final int number;

    Signal(int number) {
        this.number = number;
    }

    /** Sends the signal, ignoring processes that no longer exist. */
    void send(Collection<Long> pids) throws SystemCallException {
        for (long pid : pids) {
            Processes.signal((int) pid, number);
        }
    }
}
