package io.aplomb.lab.machine;

import io.aplomb.linux.Processes;
import io.aplomb.linux.SystemCallException;
import java.util.Collection;

/** The signals of signal(7) that a lab sends. */
public enum Signal {
    /** Read the configuration again. */
    HUP(1),
    /** Stop at once, without a word. */
    KILL(9),
    /** The program's own first one: of keepalived, to write down how all stands. */
    USR1(10),
    /** The program's own second one: of keepalived, to write down what it counted. */
    USR2(12),
    /** Please end. */
    TERM(15),
    /** Go on. */
    CONT(18),
    /** Do nothing until {@link #CONT}. */
    STOP(19);

    private final int number;

    Signal(int number) {
        this.number = number;
    }

    /** Sends it; processes that are gone are passed over. */
    void send(Collection<Long> pids) throws SystemCallException {
        for (long pid : pids) {
            boolean _ = Processes.signal((int) pid, number);
        }
    }
}
