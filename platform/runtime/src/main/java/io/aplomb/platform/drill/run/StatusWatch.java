package io.aplomb.platform.drill.run;

import io.aplomb.platform.drill.Invariants;
import io.aplomb.platform.drill.Invariants.StatusSample;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Compares the status with what the clients of a round see. Thread-safe. */
final class StatusWatch implements AutoCloseable {
    private static final long INTERVAL_MS = 2_000;

    private final DrillSite site;
    private final Supplier<Optional<String>> clientProblem;
    private final List<StatusSample> samples = new CopyOnWriteArrayList<>();
    private final CountDownLatch ended = new CountDownLatch(1);

    /** The warnings from before the round, which cannot explain its outage. */
    private final List<String> earlierWarnings;

    StatusWatch(DrillSite site, Supplier<Optional<String>> clientProblem) throws IOException {
        this.earlierWarnings = site.serverWarnings();
        this.site = site;
        this.clientProblem = clientProblem;
        Thread.ofVirtual().start(this::watch);
    }

    private void watch() {
        try {
            while (!ended.await(INTERVAL_MS, TimeUnit.MILLISECONDS)) {
                Optional<String> problem = clientProblem.get();
                boolean unnoticed = problem.isPresent() && hasNoProblem();
                samples.add(
                        new StatusSample(
                                site.cluster().nowMs(), unnoticed ? problem : Optional.empty()));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean hasNoProblem() {
        try {
            return site.problem().isEmpty() && earlierWarnings.containsAll(site.serverWarnings());
        } catch (IOException _) {
            return false;
        }
    }

    /** Returns the violation if the status has missed a long outage. */
    Optional<String> violation() {
        return Invariants.noticed(samples);
    }

    @Override
    public void close() {
        ended.countDown();
    }
}
