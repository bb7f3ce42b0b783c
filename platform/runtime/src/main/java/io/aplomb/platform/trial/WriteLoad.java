package io.aplomb.platform.trial;

import io.aplomb.platform.drill.Report;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The database clients of one trial: one for each server, which writes whenever that server is
 * writable. A former primary that still accepts writes therefore gets some, and their loss is
 * found. Thread-safe.
 */
final class WriteLoad implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WriteLoad.class);
    private static final long INTERVAL_MS = 50;
    private static final long RECONNECT_MS = 200;

    private final DrillTable table;
    private final List<Thread> writers;
    private final CountDownLatch ended = new CountDownLatch(1);

    // The following fields are guarded by this.
    private long acknowledged;
    private long lastNs = System.nanoTime();
    private long pauseNs;

    /** Starts the clients. */
    WriteLoad(DrillTable table) {
        this.table = table;
        this.writers =
                table.servers().stream()
                        .map(server -> Thread.ofVirtual().unstarted(() -> write(server)))
                        .toList();
        writers.forEach(Thread::start);
    }

    private void write(String server) {
        try {
            do {
                try (Connection connection = table.connect(server)) {
                    do {
                        if (table.write(connection)) {
                            count();
                        }
                    } while (!ended.await(INTERVAL_MS, TimeUnit.MILLISECONDS));
                } catch (SQLException failed) {
                    LOG.debug("{}: {}", server, failed.getMessage());
                }
            } while (!ended.await(RECONNECT_MS, TimeUnit.MILLISECONDS));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** The time that the first connection takes is no pause. */
    private synchronized void count() {
        long nowNs = System.nanoTime();
        pauseNs = acknowledged++ == 0 ? 0 : Math.max(pauseNs, nowNs - lastNs);
        lastNs = nowNs;
    }

    /** Returns whether a write has just been acknowledged. */
    synchronized boolean isServed() {
        return acknowledged > 0
                && TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastNs) < RequestLoad.SLOW_MS;
    }

    /** Ends the clients, and compares the acknowledged rows with those of the primary. */
    Report.Writes finish(String primary) throws SQLException, InterruptedException {
        long endNs = System.nanoTime();
        close();
        for (Thread each : writers) {
            each.join();
        }
        int lost = table.countLost(primary);
        synchronized (this) {
            return new Report.Writes(
                    acknowledged,
                    TimeUnit.NANOSECONDS.toMillis(Math.max(pauseNs, endNs - lastNs)),
                    lost);
        }
    }

    /** Lets the clients end after their current write. */
    @Override
    public void close() {
        ended.countDown();
    }
}
