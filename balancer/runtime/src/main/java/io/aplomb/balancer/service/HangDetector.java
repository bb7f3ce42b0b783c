package io.aplomb.balancer.service;

import io.aplomb.host.rpc.DescriptorConnection;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.time.Pauses;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that kills a data plane which is stopped, or has an event loop that runs no tasks. The
 * supervisor then restarts it as after a crash.
 */
final class HangDetector {

    /** Far longer than the pauses of a process that is merely overloaded. */
    static final Duration PROBE_TIMEOUT = Duration.ofSeconds(7);

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.proxy");
    private static final Duration PROBE_PERIOD = Duration.ofSeconds(1);

    /** A pause of the whole machine makes one probe time out, but not the next. */
    private static final int MAX_TIMEOUTS = 2;

    private final Supplier<Optional<WorkerProcess>> serving;
    private final CountDownLatch ended;

    private HangDetector(Supplier<Optional<WorkerProcess>> serving, CountDownLatch ended) {
        this.serving = serving;
        this.ended = ended;
    }

    /** Probes whichever process serves, until the latch opens. */
    static void start(Supplier<Optional<WorkerProcess>> serving, CountDownLatch ended) {
        Thread.ofPlatform()
                .daemon()
                .name("data-plane-probe")
                .start(new HangDetector(serving, ended)::run);
    }

    private void run() {
        try {
            while (!ended.await(PROBE_PERIOD.toMillis(), TimeUnit.MILLISECONDS)) {
                Optional<WorkerProcess> worker = serving.get();
                if (worker.isPresent() && hangs(worker.get())) {
                    LOG.error(
                            "data plane {} has not responded for {} s, and is killed",
                            worker.get().identity().pid(),
                            MAX_TIMEOUTS * PROBE_TIMEOUT.toSeconds());
                    worker.get().kill();
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Probes a process until consecutive probes time out, or one fails otherwise, or it no longer
     * serves. The connection stays open, so that a process without free descriptors can answer.
     */
    private boolean hangs(WorkerProcess worker) throws InterruptedException {
        int timeouts = 0;
        while (timeouts < MAX_TIMEOUTS && serves(worker)) {
            long sentNs = System.nanoTime();
            try (DescriptorConnection connection =
                    DescriptorConnection.connect(worker.identity().socket(), PROBE_TIMEOUT)) {
                do {
                    sentNs = System.nanoTime();
                    connection.call(WorkerProtocol.PING, Operation.EMPTY);
                    timeouts = 0;
                } while (!ended.await(
                                Pauses.aligned(PROBE_PERIOD).toMillis(), TimeUnit.MILLISECONDS)
                        && serves(worker));
            } catch (IOException failure) {
                // The kernel's timeout may end a clock tick early.
                if (System.nanoTime() - sentNs < PROBE_TIMEOUT.minus(PROBE_PERIOD).toNanos()) {
                    LOG.debug("data plane {}: {}", worker.identity().pid(), failure.getMessage());
                    return false;
                }
                timeouts++;
            }
        }
        return serves(worker);
    }

    private boolean serves(WorkerProcess worker) {
        return ended.getCount() > 0 && serving.get().filter(worker::equals).isPresent();
    }
}
