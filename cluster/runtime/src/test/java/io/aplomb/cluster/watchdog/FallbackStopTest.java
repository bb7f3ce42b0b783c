package io.aplomb.cluster.watchdog;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.lease.LeaseConfiguration;
import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import io.aplomb.cluster.lease.LeasePhase;
import io.aplomb.cluster.lease.LeaseStatus;
import io.aplomb.cluster.lease.LeaseTiming;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the stop by the daemon when the lease expires without a watchdog process. */
class FallbackStopTest {
    private static final long EXPIRY_NS = 1_000;
    private static final int KILLED = 128 + 9;

    @TempDir private Path directory;

    @Test
    void leaseExpires_guardedProcessesAreKilled_andUnguardedOnesAreNot() throws Exception {
        Process guarded = new ProcessBuilder("sleep", "60").start();
        Process unguarded = new ProcessBuilder("sleep", "60").start();
        try {
            WatchdogOutbox outbox =
                    outbox(List.of(resource("guarded", guarded), resource("unguarded", unguarded)));
            assertThat(outbox.toKill(EXPIRY_NS - 1)).isEmpty();
            assertThat(outbox.toKill(EXPIRY_NS))
                    .extracting(LeasedResource::id)
                    .containsExactly("guarded");

            FallbackStop.run(outbox.toKill(EXPIRY_NS));

            assertThat(guarded.waitFor(30, SECONDS)).isTrue();
            assertThat(guarded.exitValue()).isEqualTo(KILLED);
            assertThat(unguarded.isAlive()).isTrue();
        } finally {
            guarded.destroyForcibly();
            unguarded.destroyForcibly();
        }
    }

    private LeasedResource resource(String id, Process process) throws Exception {
        Path file = Files.writeString(directory.resolve(id), Long.toString(process.pid()));
        StopStep.Target target = new StopStep.PidFile(file.toString());
        List<StopStep> stop = List.of(new StopStep.Kill(target, 0, 1_000));
        return new LeasedResource(id, Set.of(), List.of(), stop, List.of(), List.of(target));
    }

    private static WatchdogOutbox outbox(List<LeasedResource> resources) {
        LeaseConfiguration configuration =
                new LeaseConfiguration(
                        "id",
                        1,
                        Set.of("a"),
                        Map.of(),
                        LeaseTiming.DEFAULT,
                        LeaseExpiryPolicy.STOP,
                        Set.of("unguarded"));
        LeaseStatus.OwnLease lease =
                new LeaseStatus.OwnLease(1, LeasePhase.ACTIVE, true, EXPIRY_NS, "");
        return new WatchdogOutbox(
                new WatchdogState(
                        LeaseWatchdogSettings.DEFAULT,
                        configuration,
                        HeartbeatNetwork.create("a"),
                        lease,
                        resources),
                _ -> {});
    }
}
