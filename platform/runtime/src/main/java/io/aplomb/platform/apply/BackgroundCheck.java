package io.aplomb.platform.apply;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.platform.compile.Background;
import io.aplomb.platform.plan.Health;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The check of new workers and jobs, which have no health page. */
record BackgroundCheck(Cluster cluster, List<Background> resources) {
    private static final Duration START_LIMIT = Duration.ofSeconds(30);

    /** The time in which an interpreter finds a mistake in a program or in its settings. */
    private static final Duration WATCH = Duration.ofSeconds(5);

    /** Requires that all start, and that none fails for a while. */
    void run() throws IOException, InterruptedException {
        cluster.await(START_LIMIT, this::problem);
        for (long endMs = cluster.nowMs() + WATCH.toMillis(); cluster.nowMs() < endMs; ) {
            cluster.pause();
            Optional<String> problem = problem();
            if (problem.isPresent()) {
                throw new IOException(problem.get());
            }
        }
    }

    private Optional<String> problem() throws IOException {
        PlatformSnapshot snapshot = cluster.snapshot();
        for (Background each : resources) {
            String trouble =
                    Health.resource(snapshot, each.id())
                            .map(ClusterOverview.ResourceStatus::trouble)
                            .orElse("");
            if (!trouble.isEmpty() || Health.location(snapshot, each.id()).isEmpty()) {
                return Optional.of(
                        "%s does not keep running\n%s".formatted(each.id(), trouble).strip()
                                + "\nto see its output: aplomb app logs "
                                + each.application());
            }
        }
        return Optional.empty();
    }
}
