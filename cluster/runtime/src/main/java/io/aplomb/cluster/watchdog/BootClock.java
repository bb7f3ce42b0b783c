package io.aplomb.cluster.watchdog;

import io.aplomb.linux.BootTimer;
import io.aplomb.linux.SystemCallException;

/** The clock of all lease times: CLOCK_BOOTTIME, which the daemon and its watchdog share. */
final class BootClock {

    private BootClock() {}

    static long nowNs() {
        try {
            return BootTimer.nowNs();
        } catch (SystemCallException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
