package io.aplomb.cluster.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.lease.LeaseStatus;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Records the messages of a lease watchdog. Thread-safe. */
final class RecordingWatchdogListener implements LeaseWatchdog.Listener {
    private static final int LIMIT_S = 60;

    final BlockingQueue<WatchdogReport> reports = new LinkedBlockingQueue<>();
    final Queue<LeaseStatus> statuses = new ConcurrentLinkedQueue<>();

    @Override
    public void status(LeaseStatus status) {
        statuses.add(status);
    }

    @Override
    public void report(WatchdogReport report) {
        reports.add(report);
    }

    /** Waits for the next report of a kind, and discards those before it. */
    <T extends WatchdogReport> T next(Class<T> kind) throws InterruptedException {
        while (true) {
            WatchdogReport report = reports.poll(LIMIT_S, TimeUnit.SECONDS);
            assertThat(report).as("a report %s", kind.getSimpleName()).isNotNull();
            if (kind.isInstance(report)) {
                return kind.cast(report);
            }
        }
    }
}
