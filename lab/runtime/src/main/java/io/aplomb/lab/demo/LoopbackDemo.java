package io.aplomb.lab.demo;

import io.aplomb.host.events.EventJournal;
import io.aplomb.lab.Lab;
import io.aplomb.lab.cli.DemoFiles;
import io.aplomb.lab.demo.StudentLoad.LoadStatistics;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.LabProcess;
import io.aplomb.lab.topology.Topologies;
import io.aplomb.lab.topology.Topology;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The demo on loopback addresses. No cluster can run there, so it starts the servers itself, and
 * has its own scenarios in place of the drill. Not thread-safe.
 */
final class LoopbackDemo implements Demo {

    private static final List<String> LEFT_OUT =
            List.of(
                    "the platform file and its drill: they need a cluster, which needs a network",
                    "the moves of the address: the lab forwards it to the first"
                            + " balancer that listens, so new connections wait while that one starts",
                    "automatic restarts: the demo restarts the Tomcat and the database itself",
                    "the replica of the database: the machine without the database loses power instead",
                    "the console and availability monitoring");

    private static final String SITE = "http://192.168.112.180/";
    private static final String DATABASE =
            "jdbc:postgresql://192.168.112.175/progres?user=progres&password=progres";

    /** Generous even for a busy host; only failures take this long. */
    private static final long TIMEOUT_MS = 90_000;

    private static final long PAUSE_MS = 20;

    /** The service counts as recovered after this many further registrations. */
    private static final int REGISTRATIONS_FOR_RECOVERY = 8;

    private final String reason;
    private final DemoOutput output;
    private final EventJournal journal;

    /**
     * @param reason why there are no networks
     * @param journal records each fault and repair, immediately before it
     */
    LoopbackDemo(String reason, DemoOutput output, EventJournal journal) {
        this.reason = reason;
        this.output = output;
        this.journal = journal;
    }

    @Override
    public Lab start(Lab.Settings settings) throws IOException {
        Topology topology = Topologies.load(DemoFiles.TOPOLOGY);
        output.heading("The demo runs on loopback addresses. " + topology.about());
        output.note("reason: " + reason);
        LEFT_OUT.forEach(each -> output.note("left out: " + each));
        return Lab.onLoopback(topology, settings, reason);
    }

    @Override
    public void awaitService(Lab lab) throws IOException, InterruptedException {
        if (!await(new ProgresLab(lab)::isHealthy)) {
            throw new IOException("the Tomcats do not serve");
        }
    }

    @Override
    public boolean run(Lab lab) throws IOException, InterruptedException {
        LabMachine client = lab.machine("student");
        // The students report how long they waited but not when, so run a probe as well.
        LabProcess probe = client.start("aplomb", "probe", SITE + "health", "--every", "50ms");
        try (StudentLoad students = StudentLoad.start(client, SITE, DATABASE)) {
            students.resetStatistics();
            awaitRecovery(students);
            boolean good = true;
            for (DemoScenario scene : DemoScenarios.ALL) {
                good &= run(scene, new ProgresLab(lab), students);
            }
            return students.verify(output) && good;
        } finally {
            probe.stop();
        }
    }

    @Override
    public String success() {
        return "Done: no registration was lost; the cluster was left out (see above)";
    }

    private boolean run(DemoScenario scene, ProgresLab stage, StudentLoad students)
            throws IOException, InterruptedException {
        output.heading(scene.title());
        students.resetStatistics();
        journal.emit(scene.kind(), "", scene.title(), Map.of());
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
        output.event(students.statistics().text());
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
