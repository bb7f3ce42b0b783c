package io.aplomb.balancer.service;

import io.aplomb.balancer.transport.LoopProgress;
import io.aplomb.host.rpc.DescriptorConnection;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.time.Pauses;
import io.aplomb.host.time.SystemClock;
import io.aplomb.linux.ProcessTable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that kills a data plane which is stopped, or has an event loop that runs no tasks. The
 * supervisor then restarts it as after a crash.
 */
final class HangDetector {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.proxy");
    private static final Duration PROBE_PERIOD = Duration.ofMillis(500);

    /** Longer than any limit of {@link HangEvidence}, which decides first. */
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(5);

    /** Makes the calls, which block, while the detector's own thread examines the process. */
    private final ExecutorService caller =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().daemon().name("data-plane-ping").factory());

    /**
     * Belongs to the caller. It stays open, so that a process without free descriptors can answer.
     */
    private @Nullable DescriptorConnection connection;

    private final Supplier<Optional<WorkerProcess>> serving;
    private final Runnable onSuspicion;
    private final CountDownLatch ended;

    private HangDetector(
            Supplier<Optional<WorkerProcess>> serving, Runnable onSuspicion, CountDownLatch ended) {
        this.serving = serving;
        this.onSuspicion = onSuspicion;
        this.ended = ended;
    }

    /**
     * Probes whichever process serves, until the latch opens.
     *
     * @param onSuspicion runs on a thread of its own when a process begins to show a hang
     */
    static void start(
            Supplier<Optional<WorkerProcess>> serving, Runnable onSuspicion, CountDownLatch ended) {
        Thread.ofPlatform()
                .daemon()
                .name("data-plane-probe")
                .start(new HangDetector(serving, onSuspicion, ended)::run);
    }

    private void run() {
        try {
            while (pause()) {
                Optional<WorkerProcess> worker = serving.get();
                if (worker.isPresent()) {
                    watch(worker.get());
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            caller.shutdown();
        }
    }

    private boolean pause() throws InterruptedException {
        return !ended.await(Pauses.aligned(PROBE_PERIOD).toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Probes a process until it is killed or replaced, or a call fails. */
    private void watch(WorkerProcess worker) throws InterruptedException {
        try {
            boolean responds;
            do {
                responds = probe(worker);
            } while (responds && pause());
        } catch (ExecutionException failure) {
            LOG.debug("data plane {}: {}", worker.identity().pid(), failure.getMessage());
        } finally {
            caller.execute(this::disconnect);
        }
    }

    /** Returns true once all loops have responded, and false if the process no longer serves. */
    private boolean probe(WorkerProcess worker) throws InterruptedException, ExecutionException {
        int pid = worker.identity().pid();
        HangEvidence evidence = new HangEvidence();
        long sampledMs = SystemClock.nowMs();
        Future<List<LoopProgress>> answer = null;
        while (serves(worker)) {
            if (answer == null) {
                answer = caller.submit(() -> ping(worker));
            }
            List<LoopProgress> late;
            try {
                late = answer.get(HangEvidence.SAMPLE_MS, TimeUnit.MILLISECONDS);
                if (late.isEmpty()) {
                    return true;
                }
                answer = null;
            } catch (TimeoutException silent) {
                late = List.of();
            }
            long nowMs = SystemClock.nowMs();
            boolean suspected = evidence.isSuspect();
            Optional<String> cause =
                    evidence.add(nowMs - sampledMs, late, ProcessTable.threads(pid));
            sampledMs = nowMs;
            if (!suspected && evidence.isSuspect()) {
                Thread.ofPlatform().daemon().start(onSuspicion);
            }
            if (cause.isPresent() && serves(worker)) {
                LOG.error(
                        "data plane {} has not responded for {} ms, and is killed: {}",
                        pid,
                        evidence.unresponsiveMs(),
                        cause.get());
                worker.kill();
                break;
            }
        }
        return false;
    }

    private List<LoopProgress> ping(WorkerProcess worker) throws IOException {
        if (connection == null) {
            connection = DescriptorConnection.connect(worker.identity().socket(), CALL_TIMEOUT);
        }
        return connection.call(WorkerProtocol.PING, Operation.EMPTY).loops();
    }

    private void disconnect() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }

    private boolean serves(WorkerProcess worker) {
        return ended.getCount() > 0 && serving.get().filter(worker::equals).isPresent();
    }
}
