package io.aplomb.lab.progres;

import io.aplomb.lab.Lab;
import io.aplomb.lab.progres.Students.Figures;
import io.aplomb.lab.progres.Students.Proof;
import io.aplomb.lab.udpdemo.Story;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs the demo's failure scenarios while simulated students register, and reports the impact of each. */
public final class ProgresPlay {

    /** Generous even for a busy host; only failures take this long. */
    private static final long LIMIT_MS = 90_000;

    private static final long PAUSE_MS = 20;

    /** The service counts as recovered after this many further registrations. */
    private static final int REGISTRATIONS_OF_CALM = 8;

    private final Stage stage;
    private final Path example;
    private final Story story;
    private final Consumer<String> witness;

    /** @param lab a running lab with the {@code progres} topology @param example the directory of the built example application @param witness notified of each fault immediately before it is injected */
    public ProgresPlay(Lab lab, Path example, Story story, Consumer<String> witness) {
        this.stage = new Stage(lab);
        this.example = example;
        this.story = story;
        this.witness = witness;
    }

    /** Waits until all servers are in service. @throws IOException on timeout */
    public void awaitWhole() throws IOException, InterruptedException {
        if (!await(stage::isWhole)) {
            throw new IOException("the Tomcats do not serve; see `aplomb lab logs`");
        }
    }

    /** Runs all scenarios. @return whether the platform recovered from each, with no registration lost or duplicated */
    public boolean play() throws IOException, InterruptedException {
        try (Students students = Students.start(stage.machine("student"), example)) {
            students.begin();
            awaitCalm(students);
            boolean good = true;
            for (Scene scene : Scenes.ALL) {
                good &= play(scene, students);
            }
            story.chapter("Is every student who was given a number in the database, once?");
            Proof proof = students.end();
            story.event((proof.isGood() ? "Yes: " : "WRONG: ") + proof.text());
            return good && proof.isGood();
        }
    }

    private boolean play(Scene scene, Students students) throws IOException, InterruptedException {
        story.chapter(scene.title());
        students.begin();
        witness.accept(scene.title());
        long beganNs = System.nanoTime();
        Scene.Condition dealtWith = scene.deed().on(stage);
        boolean good = await(dealtWith);
        double tookS = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNs) / 1000.0;
        story.event(
                good
                        ? "After %.2f s %s.".formatted(tookS, scene.outcome())
                        : "WRONG: not within %d s: %s."
                                .formatted(LIMIT_MS / 1000, scene.outcome()));
        good &= awaitCalm(students);
        Figures seen = students.look();
        story.event(
                "Students waited %.2f s at most; %d of %d requests were made again; %d registered."
                        .formatted(
                                seen.longestWaitMs() / 1000.0,
                                seen.failures(),
                                seen.requests(),
                                seen.registered()));
        return good;
    }

    /** Waits until no student is waiting for a response and further students have registered. */
    private boolean awaitCalm(Students students) throws IOException, InterruptedException {
        long before = students.look().registered();
        boolean calm =
                await(
                        () -> {
                            Figures now = students.look();
                            return now.waiting() == 0
                                    && now.registered() >= before + REGISTRATIONS_OF_CALM;
                        });
        if (!calm) {
            story.event("WRONG: students are not served.");
        }
        return calm;
    }

    private static boolean await(Scene.Condition condition)
            throws IOException, InterruptedException {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LIMIT_MS);
        while (!condition.isMet()) {
            if (System.nanoTime() - deadlineNs > 0) {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
        return true;
    }
}
