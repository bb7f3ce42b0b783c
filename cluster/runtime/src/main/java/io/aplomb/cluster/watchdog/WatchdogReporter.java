package io.aplomb.cluster.watchdog;

import io.aplomb.linux.Descriptors;
import io.aplomb.linux.SystemCallException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Sends reports to the daemon, or to the report log once the daemon is gone. It uses its own
 * thread, so that a hung daemon or disk cannot block the watchdog. Reports are dropped when the
 * queue is full.
 */
final class WatchdogReporter {

    /** Queue capacity. A live daemon reads immediately and never falls this far behind. */
    private static final int CAPACITY = 10_000;

    private static final String END = "";

    private final BlockingQueue<String> lines = new ArrayBlockingQueue<>(CAPACITY);
    private final Thread thread;

    WatchdogReporter(int fd, LeaseWatchdogLog reportLog) {
        thread = Thread.ofPlatform().daemon().name("reporter").start(() -> run(fd, reportLog));
    }

    void send(WatchdogReport report) {
        boolean _ = lines.offer(WatchdogReportCodec.write(report));
    }

    /** Waits, with a timeout, until all reports have been written. */
    void close(long timeoutMs) throws InterruptedException {
        if (lines.offer(END, timeoutMs, TimeUnit.MILLISECONDS)) {
            thread.join(timeoutMs);
        }
    }

    private void run(int fd, LeaseWatchdogLog reportLog) {
        try {
            boolean connected = true;
            for (String line = lines.take(); !line.equals(END); line = lines.take()) {
                connected = connected && tryWrite(fd, line);
                if (!connected) {
                    reportLog.add(line);
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean tryWrite(int fd, String line) {
        try {
            Descriptors.write(fd, (line + "\n").getBytes(StandardCharsets.US_ASCII));
            return true;
        } catch (SystemCallException disconnected) {
            return false;
        }
    }
}
