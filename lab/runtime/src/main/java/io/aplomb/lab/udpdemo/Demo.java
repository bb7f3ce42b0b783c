package io.aplomb.lab.udpdemo;

import io.aplomb.lab.udpdemo.Platform.Balancer;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.util.concurrent.CountDownLatch;

/**
 * The small demonstration, for where nobody may have machines of their own: starts a platform on
 * loopback addresses, plays the scenario and tells it.
 */
public final class Demo {

    private final Program program;
    private final PrintStream out;

    /**
     * @param program how to start this program's own commands as children
     */
    public Demo(Program program, PrintStream out) {
        this.program = program;
        this.out = out;
    }

    /**
     * Runs the scenario.
     *
     * @param once end after the scenario; otherwise the platform stays up until the process is
     *     asked to end
     * @return true when every act went as it must: no idempotent request failed, each failure was
     *     noticed
     * @throws IOException when the platform cannot be started
     */
    public boolean run(boolean once) throws IOException, InterruptedException {
        Story story = new Story(out, System.nanoTime());
        Sightings sightings = new Sightings();
        Platform platform = Platform.standard();
        try (Stage stage = new Stage(program, platform, story, sightings)) {
            Thread cleaner = Thread.ofPlatform().unstarted(() -> closeQuietly(stage));
            Runtime.getRuntime().addShutdownHook(cleaner);
            boolean good = play(stage, sightings, story, once);
            removeHook(cleaner);
            return good;
        }
    }

    private boolean play(Stage stage, Sightings sightings, Story story, boolean once)
            throws IOException, InterruptedException {
        Platform platform = stage.platform();
        story.chapter("Three application servers, two load balancers, on loopback addresses");
        stage.startAll();
        story.event("The platform is up.");
        tellWhereToLook(story, stage);

        boolean good = true;
        try (Traffic traffic =
                new Traffic(
                        platform.balancers().stream()
                                .map(balancer -> URI.create(balancer.url()))
                                .toList())) {
            traffic.start();
            for (Act act : Scenario.standard().acts()) {
                story.chapter(act.title());
                good &= act.play(stage, traffic, sightings, story);
            }
        }
        story.chapter("Two more machines with one virtual IP (VRRP), their adverts over UDP");
        good &= LoopbackTakeover.play(program, story);
        story.chapter(
                good
                        ? "Done: one server died under load and came back; no request failed"
                        : "NOT as it must be: see the lines marked WRONG or FAILED above");
        if (!once) {
            tellWhereToLook(story, stage);
            story.note("The platform stays up for you to try. Ctrl-C ends it.");
            new CountDownLatch(1).await();
        }
        return good;
    }

    private static void tellWhereToLook(Story story, Stage stage) {
        for (Balancer balancer : stage.platform().balancers()) {
            story.note(
                    "%s  pages %s   statistics %s"
                            .formatted(balancer.name(), balancer.url(), balancer.statisticsUrl()));
            story.note("     its configuration: " + stage.configurationFile(balancer));
        }
    }

    private static void closeQuietly(Stage stage) {
        try {
            stage.close();
        } catch (IOException e) {
            System.err.println("aplomb: the demo's folder could not be removed: " + e.getMessage());
        }
    }

    private static void removeHook(Thread cleaner) {
        try {
            Runtime.getRuntime().removeShutdownHook(cleaner);
        } catch (IllegalStateException alreadyEnding) {
            // The hook itself is doing the clean-up then.
        }
    }
}
