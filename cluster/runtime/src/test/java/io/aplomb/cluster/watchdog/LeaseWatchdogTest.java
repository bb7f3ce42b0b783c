package io.aplomb.cluster.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.Processes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the daemon's side of the lease watchdog against a real watchdog process. Needs no
 * privileges.
 */
@Timeout(180)
class LeaseWatchdogTest {
    private static final int SIGSTOP = 19;
    private static final int LIMIT_S = 60;
    private static final long LONG_NS = TimeUnit.HOURS.toNanos(1);

    /** Produces far more data than a pipe holds. */
    private static final int MANY = 500;

    private static final LeaseWatchdogSettings SETTINGS =
            new LeaseWatchdogSettings(60_000, List.of(), Optional.empty());

    private final BlockingQueue<WatchdogReport> reports = new LinkedBlockingQueue<>();
    @TempDir private Path directory;

    private LeaseWatchdog start() throws IOException {
        return LeaseWatchdog.start(
                SETTINGS, new LeaseWatchdogLog(directory.resolve("diary")), reports::add);
    }

    @Test
    void registration_isAcknowledgedBeforeTheResourceStarts() throws Exception {
        try (LeaseWatchdog watchdog = start()) {
            watchdog.lease(System.nanoTime() + LONG_NS, LeaseExpiryPolicy.STOP);
            watchdog.register(stopping("db")).get(LIMIT_S, TimeUnit.SECONDS);
            watchdog.lease(System.nanoTime(), LeaseExpiryPolicy.STOP);
            assertThat(next(WatchdogReport.Stopped.class))
                    .matches(stopped -> stopped.id().equals("db") && stopped.rc() == 0);
            assertThat(next(WatchdogReport.AllStopped.class).failed()).isZero();
        }
    }

    @Test
    void close_leavesNoProcess() throws Exception {
        LeaseWatchdog watchdog = start();
        int pid = watchdog.pid();
        watchdog.lease(System.nanoTime() + LONG_NS, LeaseExpiryPolicy.STOP);
        watchdog.register(stopping("db")).get(LIMIT_S, TimeUnit.SECONDS);
        watchdog.close();
        assertThat(ProcessTable.status(pid)).as("ended, and asked for").isEmpty();
        assertThat(reports).noneMatch(WatchdogReport.Stopped.class::isInstance);
    }

    @Test
    void closeAndStop_stopsAllResources_despiteAValidLease() throws Exception {
        LeaseWatchdog watchdog = start();
        watchdog.lease(System.nanoTime() + LONG_NS, LeaseExpiryPolicy.STOP);
        watchdog.register(stopping("db")).get(LIMIT_S, TimeUnit.SECONDS);
        watchdog.closeAndStop();
        assertThat(next(WatchdogReport.Stopped.class).id()).isEqualTo("db");
    }

    @Test
    void hungWatchdog_blocksNoCaller_andIsReplaced() throws Exception {
        try (LeaseWatchdog watchdog = start()) {
            int first = next(WatchdogReport.Ready.class).pid();
            assertThat(Processes.signal(first, SIGSTOP)).isTrue();
            List<CompletableFuture<Void>> known = new ArrayList<>();
            for (int i = 0; i < MANY; i++) {
                watchdog.lease(System.nanoTime() + LONG_NS, LeaseExpiryPolicy.STOP);
                known.add(watchdog.register(stopping("resource-" + i)));
            }
            CompletableFuture<Void> all =
                    CompletableFuture.allOf(known.toArray(CompletableFuture[]::new));
            assertThat(all).as("it is asleep").isNotDone();
            all.get(LIMIT_S, TimeUnit.SECONDS);
            assertThat(next(WatchdogReport.Died.class).pid()).isEqualTo(first);
            assertThat(watchdog.pid()).isNotEqualTo(first);
            watchdog.lease(System.nanoTime(), LeaseExpiryPolicy.FREEZE);
            assertThat(next(WatchdogReport.Lapsed.class).policy())
                    .isEqualTo(LeaseExpiryPolicy.FREEZE);
        }
    }

    @Test
    void releasedResource_isNotStopped() throws Exception {
        try (LeaseWatchdog watchdog = start()) {
            watchdog.lease(System.nanoTime() + LONG_NS, LeaseExpiryPolicy.STOP);
            watchdog.register(stopping("a")).get(LIMIT_S, TimeUnit.SECONDS);
            watchdog.release("a");
            watchdog.register(stopping("b")).get(LIMIT_S, TimeUnit.SECONDS);
            watchdog.lease(System.nanoTime(), LeaseExpiryPolicy.STOP);
            assertThat(next(WatchdogReport.Stopped.class).id()).isEqualTo("b");
            assertThat(next(WatchdogReport.AllStopped.class).failed()).isZero();
        }
    }

    @Test
    void missingProgram_isReportedAsNotStarted() throws Exception {
        try (LeaseWatchdog watchdog = start()) {
            watchdog.lease(System.nanoTime() + LONG_NS, LeaseExpiryPolicy.STOP);
            StopStep step =
                    new StopStep.Command(List.of("/nonexistent/agent", "stop"), Map.of(), 1_000);
            watchdog.register(
                            new LeasedResource("x", Set.of(), List.of(), List.of(step), List.of()))
                    .get(LIMIT_S, TimeUnit.SECONDS);
            watchdog.lease(System.nanoTime(), LeaseExpiryPolicy.STOP);
            assertThat(next(WatchdogReport.Stopped.class).rc())
                    .isEqualTo(WatchdogReport.NOT_STARTED);
        }
    }

    private <T extends WatchdogReport> T next(Class<T> kind) throws InterruptedException {
        while (true) {
            WatchdogReport report = reports.poll(LIMIT_S, TimeUnit.SECONDS);
            assertThat(report).as("a report %s", kind.getSimpleName()).isNotNull();
            if (kind.isInstance(report)) {
                return kind.cast(report);
            }
        }
    }

    private static LeasedResource stopping(String id) {
        Map<String, String> environment = Map.of("OCF_RESKEY_config", "x".repeat(1_000));
        StopStep step = new StopStep.Command(List.of("true"), environment, 60_000);
        return new LeasedResource(id, Set.of(), List.of(), List.of(step), List.of());
    }
}
