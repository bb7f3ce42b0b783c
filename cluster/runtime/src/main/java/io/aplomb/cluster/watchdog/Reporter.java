package io.aplomb.cluster.watchdog;

import io.aplomb.linux.Descriptors;
import io.aplomb.linux.SystemCallException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** Sends reports to the daemon, or to the report log once the daemon is gone. It uses its own thread, so that a hung daemon or disk cannot block the watchdog. Reports are dropped when the queue is full. */
final class Reporter {

    /** Queue capacity. A live daemon reads immediately and never falls this far behind. */
    private static final int ROOM = 10_000;

    private static final String END = "";

    private final BlockingQueue<String> lines = new ArrayBlockingQueue<>(ROOM);
    private final Thread thread;

    Reporter(int fd, GuardDiary diary) {
        thread = Thread.ofPlatform().daemon().name("reporter").start(() -> run(fd, diary));
    }

    void tell(GuardReport report) {
        boolean _ = lines.offer(ReportText.write(report));
    }

    /** Waits, with a timeout, until all reports have been written. */
    void close(long patienceMs) throws InterruptedException {
        if (lines.offer(END, patienceMs, TimeUnit.MILLISECONDS)) {
            thread.join(patienceMs);
        }
    }

    private void run(int fd, GuardDiary diary) {
        try {
            boolean heard = true;
            for (String line = lines.take(); !line.equals(END); line = lines.take()) {
                heard = heard && isHeard(fd, line);
                if (!heard) {
                    diary.add(line);
                }
            }
        } catch (InterruptedException asked) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean isHeard(int fd, String line) {
        try {
            Descriptors.write(fd, (line + "\n").getBytes(StandardCharsets.US_ASCII));
            return true;
        } catch (SystemCallException nobodyListens) {
            return false;
        }
    }
}
