package io.aplomb.system.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.system.cluster.lab.ClusterLab;
import io.aplomb.system.cluster.lab.ClusterUnderLoad;
import io.aplomb.system.cluster.lab.RestState;
import io.aplomb.system.cluster.lab.StateDisk;
import io.aplomb.system.soak.SoakReport.Failed;
import io.aplomb.system.soak.SoakReport.Passed;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One seed's sequence of faults, which are injected one at a time. After a failed check, the lab's
 * files are kept and the sequence continues in a new lab.
 */
final class SoakLab {
    /** Ends a run whose further failures would only repeat the first ones. */
    private static final int FAILURES_MAX = 5;

    private static final int MESSAGE_CHARACTERS = 300;

    private final SoakSettings settings;
    private final Path aplomb;
    private final SoakReport report;
    private final long seed;
    private final Random seeds;
    private final Queue<FaultKind> remaining;

    /**
     * @param number the number of the lab, from zero
     */
    SoakLab(SoakSettings settings, int number, Path aplomb, SoakReport report) {
        this.settings = settings;
        this.aplomb = aplomb;
        this.report = report;
        this.seed = settings.seed() + number;
        // With separate generators, a shorter run is the beginning of a longer one.
        this.seeds = new Random(seed);
        Random order = new Random(seeds.nextLong());
        this.remaining =
                new ArrayDeque<>(
                        FaultKind.sequence(settings.kinds(), settings.faultsOf(number), order));
    }

    /** Injects all faults. Throws only if a cluster cannot be formed. */
    void run() throws Exception {
        for (int failures = 0; !remaining.isEmpty() && failures < FAILURES_MAX; failures++) {
            Path directory = Files.createTempDirectory(settings.directory(), "soak-" + seed + "-");
            if (runUntilFailure(directory)) {
                delete(directory);
            }
        }
    }

    /** Returns whether all remaining faults passed. */
    private boolean runUntilFailure(Path directory) throws Exception {
        // The last machine is a spare, for changes of membership.
        List<String> names =
                IntStream.rangeClosed(1, settings.nodes() + 1).mapToObj(n -> "n" + n).toList();
        try (ClusterLab lab = ClusterLab.boot(directory, aplomb, names, List.of("192.168.1."))) {
            for (LabMachine machine : lab.machines()) {
                StateDisk.create(machine);
            }
            List<LabMachine> members = lab.machines().subList(0, settings.nodes());
            try (ClusterUnderLoad cluster = ClusterUnderLoad.form(lab, members)) {
                return injectAll(cluster);
            }
        }
    }

    private boolean injectAll(ClusterUnderLoad cluster) throws Exception {
        // Each fault is compared with the end of the previous one, so no effect goes unobserved.
        RestState state = cluster.awaitHealthy();
        Path journal = cluster.lab().shared().resolve("faults");
        while (!remaining.isEmpty()) {
            FaultKind kind = remaining.remove();
            try {
                state =
                        inject(
                                kind,
                                new Trial(cluster, state, new Random(seeds.nextLong())),
                                journal);
            } catch (Exception | AssertionError failure) {
                reportFailure(kind, failure, cluster.lab().shared());
                return false;
            }
        }
        return true;
    }

    private RestState inject(FaultKind kind, Trial trial, Path journal) throws Exception {
        long startNs = System.nanoTime();
        int logPosition = trial.cluster().markers().length();
        append(journal, kind.label() + " begins; " + trial.before().activations());
        Impact impact = kind.inject(trial);
        append(journal, kind.label() + " has ended: " + impact.details());
        RestState after = trial.cluster().awaitHealthy();
        List<String> restarted = after.restartedSince(trial.before());
        assertThat(restarted)
                .as("restarted after %s", impact.details())
                .isSubsetOf(impact.mayRestart());
        assertThat(after.fencedSince(trial.before()))
                .as("fenced after %s", impact.details())
                .isSubsetOf(impact.mayBeFenced())
                .doesNotHaveDuplicates();
        for (String resource : restarted) {
            assertThat(trial.cluster().markers().startsSince(logPosition, resource))
                    .as("starts of %s after %s", resource, impact.details())
                    .isLessThanOrEqualTo(1);
        }
        report.add(seed, new Passed(kind, impact, restarted, Trial.elapsedMs(startNs)));
        return after;
    }

    private static void append(Path journal, String text) throws IOException {
        String line = LocalDateTime.now(ZoneId.systemDefault()) + " " + text + "\n";
        Files.writeString(journal, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private void reportFailure(FaultKind kind, Throwable failure, Path directory)
            throws IOException {
        try (PrintWriter file =
                new PrintWriter(Files.newBufferedWriter(directory.resolve("failure")))) {
            failure.printStackTrace(file);
        }
        String summary =
                String.valueOf(failure.getMessage())
                        .lines()
                        .takeWhile(line -> !line.startsWith("== "))
                        .map(String::strip)
                        .collect(Collectors.joining(" "));
        String message = summary.substring(0, Math.min(summary.length(), MESSAGE_CHARACTERS));
        report.add(seed, new Failed(kind, "%s; the files are in %s".formatted(message, directory)));
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
