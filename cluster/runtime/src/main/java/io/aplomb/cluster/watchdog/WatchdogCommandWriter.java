package io.aplomb.cluster.watchdog;

import io.aplomb.linux.Descriptors;
import io.aplomb.linux.SystemCallException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Writes the commands in the outbox to one watchdog process. A process that stops acknowledging is
 * considered hung and is killed, so that a new one replaces it.
 */
final class WatchdogCommandWriter implements Runnable {

    /** Interval between checks for acknowledgements. */
    private static final long CHECK_INTERVAL_MS = 500;

    /**
     * Number of consecutive checks that may find the same batch unacknowledged. Checks are counted
     * instead of measuring time, so that a daemon that was itself suspended does not blame the
     * watchdog.
     */
    private static final int MAX_MISSED_CHECKS = 10;

    /**
     * Delay before retrying a write to a full pipe. The watchdog processes a command in less time.
     */
    private static final long PIPE_FULL_RETRY_MS = 5;

    private final WatchdogOutbox outbox;
    private final int fd;
    private final Runnable kill;
    private volatile boolean stopped;

    /**
     * Creates a writer.
     *
     * @param fd a non-blocking descriptor
     * @param kill the action that kills a hung watchdog
     */
    WatchdogCommandWriter(WatchdogOutbox outbox, int fd, Runnable kill) {
        this.outbox = outbox;
        this.fd = fd;
        this.kill = kill;
    }

    @Override
    public void run() {
        try {
            outbox.resendAll();
            write(outbox.initialCommands());
            HangDetector detector = new HangDetector();
            while (!stopped) {
                List<WatchdogCommand> commands = outbox.take(CHECK_INTERVAL_MS);
                write(commands);
                if (outbox.isClosed()) {
                    write(outbox.take(0)); // commands queued in the meantime
                    write(List.of(new WatchdogCommand.Shutdown()));
                    return;
                }
                detector.check();
            }
        } catch (SystemCallException ended) {
            // The thread that reads the reports detects this too.
            stopped = true;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops writing, because the process is gone. */
    void stop() {
        stopped = true;
    }

    private void write(List<WatchdogCommand> commands)
            throws SystemCallException, InterruptedException {
        StringBuilder text = new StringBuilder();
        commands.forEach(command -> text.append(WatchdogCommandCodec.write(command)).append('\n'));
        byte[] bytes = text.toString().getBytes(StandardCharsets.US_ASCII);
        HangDetector detector = new HangDetector();
        int written = 0;
        while (written < bytes.length && !stopped) {
            int count = Descriptors.writeSome(fd, bytes, written);
            written += count;
            if (count == 0) {
                Thread.sleep(PIPE_FULL_RETRY_MS);
                detector.check();
            }
        }
    }

    /** Detects a hung watchdog by counting checks that are {@link #CHECK_INTERVAL_MS} apart. */
    private final class HangDetector {
        private long lastNs = System.nanoTime();
        private long mark;
        private int missedChecks;

        void check() {
            long nowNs = System.nanoTime();
            if (nowNs - lastNs < TimeUnit.MILLISECONDS.toNanos(CHECK_INTERVAL_MS)) {
                return;
            }
            lastNs = nowNs;
            long unacknowledged = outbox.oldestUnacknowledged();
            missedChecks = unacknowledged != 0 && unacknowledged == mark ? missedChecks + 1 : 0;
            mark = unacknowledged;
            if (missedChecks >= MAX_MISSED_CHECKS) {
                kill.run();
            }
        }
    }
}
