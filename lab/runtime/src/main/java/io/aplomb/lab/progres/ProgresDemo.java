package io.aplomb.lab.progres;

import io.aplomb.api.event.EventKind;
import io.aplomb.lab.Lab;
import io.aplomb.lab.progres.StudentLoad.LoadStatistics;
import io.aplomb.lab.progres.StudentLoad.Verification;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Runs the demo's failure scenarios while simulated students register, and reports the impact of
 * each.
 */
public final class ProgresDemo {

    /** The parts of the demo that a loopback lab cannot show, each with the reason. */
    public static final List<String> LEFT_OUT_ON_LOOPBACK =
            List.of(
                    "VRRP: it needs a network; the lab forwards the site's address to the first"
                            + " balancer that listens, so new connections wait while that one starts",
                    "automatic restarts: the cluster needs a network; the demo restarts the Tomcat"
                            + " and the database itself",
                    "the replica of the database: a failover needs the cluster; the machine"
                            + " without the database loses power instead",
                    "pulling a cable: there are no cables; the balancer is suspended instead",
                    "the console and availability monitoring: their daemons need a network");

    /** Generous even for a busy host; only failures take this long. */
    private static final long TIMEOUT_MS = 90_000;

    private static final long PAUSE_MS = 20;

    /** The service counts as recovered after this many further registrations. */
    private static final int REGISTRATIONS_FOR_RECOVERY = 8;

    private final ProgresLab stage;
    private final Path example;
    private final DemoOutput output;
    private final BiConsumer<EventKind, String> faultListener;

    /**
     * @param lab a running lab with the {@code progres} topology
     * @param example the directory of the built example application
     * @param faultListener notified of each fault and repair, with its title, immediately before it
     */
    public ProgresDemo(
            Lab lab, Path example, DemoOutput output, BiConsumer<EventKind, String> faultListener) {
        this.stage = new ProgresLab(lab);
        this.example = example;
        this.output = output;
        this.faultListener = faultListener;
    }

    /**
     * Waits until all servers are in service.
     *
     * @throws IOException on timeout
     */
    public void awaitHealthy() throws IOException, InterruptedException {
        if (!await(stage::isHealthy)) {
            throw new IOException("the Tomcats do not serve; see `aplomb lab logs`");
        }
        if (stage.lab().hasNetworks() && !await(stage::isReplicated)) {
            throw new IOException("the database has no replica; see `aplomb lab logs`");
        }
    }

    /**
     * Runs all scenarios.
     *
     * @return whether the platform recovered from each, with no registration lost or duplicated
     */
    public boolean run() throws IOException, InterruptedException {
        try (StudentLoad students = StudentLoad.start(stage.machine("student"), example)) {
            students.resetStatistics();
            awaitRecovery(students);
            boolean good = true;
            for (DemoScenario scene : DemoScenarios.of(stage.lab())) {
                good &= run(scene, students);
            }
            output.heading("Is every student who was given a number in the database, once?");
            Verification proof = students.finish();
            output.event((proof.isGood() ? "Yes: " : "WRONG: ") + proof.text());
            return good && proof.isGood();
        }
    }

    private boolean run(DemoScenario scene, StudentLoad students)
            throws IOException, InterruptedException {
        output.heading(scene.title());
        students.resetStatistics();
        faultListener.accept(scene.kind(), scene.title());
        long startNs = System.nanoTime();
        DemoScenario.Condition handled = scene.trigger().perform(stage);
        boolean good = await(handled);
        double tookS = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) / 1000.0;
        output.event(
                good
                        ? "After %.2f s %s.".formatted(tookS, scene.outcome())
                        : "WRONG: not within %d s: %s."
                                .formatted(TIMEOUT_MS / 1000, scene.outcome()));
        if (scene.interruptsRegistration()) {
            return good;
        }
        good &= awaitRecovery(students);
        LoadStatistics statistics = students.statistics();
        output.event(
                "Students waited %.2f s at most; %d of %d requests were made again; %d registered."
                        .formatted(
                                statistics.longestWaitMs() / 1000.0,
                                statistics.failures(),
                                statistics.requests(),
                                statistics.registered()));
        return good;
    }

    /** Waits until no student is waiting for a response and further students have registered. */
    private boolean awaitRecovery(StudentLoad students) throws IOException, InterruptedException {
        long before = students.statistics().registered();
        boolean recovered =
                await(
                        () -> {
                            LoadStatistics now = students.statistics();
                            return now.waiting() == 0
                                    && now.registered() >= before + REGISTRATIONS_FOR_RECOVERY;
                        });
        if (!recovered) {
            output.event("WRONG: students are not served.");
        }
        return recovered;
    }

    private static boolean await(DemoScenario.Condition condition)
            throws IOException, InterruptedException {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS);
        while (!condition.isMet()) {
            if (System.nanoTime() - deadlineNs > 0) {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
        return true;
    }
}
