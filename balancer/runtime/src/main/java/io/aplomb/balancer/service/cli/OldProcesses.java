package io.aplomb.balancer.service.cli;

import io.aplomb.linux.Processes;
import io.aplomb.linux.SystemCallException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops the old processes named by {@code -sf} and {@code -st}. */
final class OldProcesses {
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.proxy");

    // Linux: signal(7).
    private static final int SIGUSR1 = 10;
    private static final int SIGTERM = 15;

    private OldProcesses() {}

    /** Signals them to stop, immediately or after their last connection. */
    static void stop(HaproxyArguments arguments) {
        int signal = arguments.has(HaproxyOption.TERMINATE) ? SIGTERM : SIGUSR1;
        for (int process : arguments.formerPids()) {
            try {
                if (!Processes.signal(process, signal)) {
                    LOG.debug("process {} is gone already", process);
                }
            } catch (SystemCallException refused) {
                LOG.warn("process {} cannot be signalled: {}", process, refused.getMessage());
            }
        }
    }
}
