package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.plan.Step;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.Test;

class RunningStepsTest {
    private static final Artifact WEB = new Artifact("web", "app-web", "0123", "web", true);
    private static final Step FIRST = new Step.Upload("n1", WEB);
    private static final Step SECOND = new Step.Upload("n2", WEB);

    private final List<Step> ended = new CopyOnWriteArrayList<>();

    /** Begins both uploads, neither of which goes on until the other has begun. */
    private RunningSteps beginBoth(Applier.StepWork work) throws Exception {
        Phaser both = new Phaser(2);
        RunningSteps running =
                new RunningSteps(
                        3,
                        step -> {
                            try {
                                both.arriveAndAwaitAdvance();
                                work.run(step);
                            } finally {
                                ended.add(step);
                            }
                        });
        for (Step each : List.of(FIRST, SECOND)) {
            running.awaitTurn(each);
            running.begin(each);
        }
        return running;
    }

    @Test
    void uploads_runTogether_andAnotherKindOfStepWaitsForThem() throws Exception {
        try (RunningSteps running = beginBoth(_ -> {})) {
            running.awaitTurn(new Step.GenerateSecret("key"));

            assertThat(ended).containsExactlyInAnyOrder(FIRST, SECOND);
        }
    }

    @Test
    void copyForTheBackups_waitsOnlyForTheUploadsToItsOwnMachine() {
        Step bundle = new Step.Upload("n1", Source.bundleArtifact("4567"));

        assertThat(bundle.mayOverlap(FIRST)).isFalse();
        assertThat(bundle.mayOverlap(SECOND)).isTrue();
    }

    @Test
    void failure_namesItsStep_onceTheOthersHaveEnded() throws Exception {
        Applier.StepWork work =
                step -> {
                    if (step.equals(FIRST)) {
                        throw new IOException("the disk is full");
                    }
                };
        try (RunningSteps running = beginBoth(work)) {
            assertThatThrownBy(running::awaitAll)
                    .hasMessage("cannot copy web to n1 (0123): the disk is full");
            assertThat(ended).hasSize(2);
        }
    }

    @Test
    void close_interruptsTheSteps_andWaitsForThem() throws Exception {
        CountDownLatch begun = new CountDownLatch(2);
        try (RunningSteps _ =
                beginBoth(_ -> {
                    begun.countDown();
                    new CountDownLatch(1).await();
                })) {
            begun.await();
        }

        assertThat(ended).hasSize(2);
    }
}
