package io.aplomb.host.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("replaces the handler of uncaught exceptions")
final class LoopTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final AtomicInteger rounds = new AtomicInteger();

    /** The loop's problem after each round. */
    private final BlockingQueue<String> problems = new LinkedBlockingQueue<>();

    private Loop loop = new Loop("unused", () -> {}, () -> 0);

    private record FixedClock(long monotonicNs, long wallMs) implements Clock {}

    @AfterEach
    void stop() throws InterruptedException {
        assertThat(loop.stop(LIMIT)).isTrue();
    }

    /** Starts a loop that sleeps until it is woken, and whose first round is the task. */
    private void start(String name, Loop.Task first) {
        loop =
                new Loop(
                        name,
                        () -> {
                            if (rounds.incrementAndGet() == 1) {
                                first.run();
                            }
                        },
                        () -> {
                            problems.add(loop.problem());
                            return Loop.UNTIL_WOKEN;
                        });
        loop.withClock(new FixedClock(0, 1_234)).retryingAfter(Duration.ofMillis(1)).start();
    }

    @Test
    void round_throwsOnce_isRepeatedAndReported() throws InterruptedException {
        start(
                "defective",
                () -> {
                    throw new IllegalStateException("once");
                });

        assertThat(problems.take()).isEqualTo("java.lang.IllegalStateException: once");
        assertThat(problems.take()).isEmpty();
        assertThat(InternalErrors.all())
                .contains(
                        new InternalErrors.Entry(
                                "defective", "java.lang.IllegalStateException: once", 1_234, 1));
    }

    @Test
    void resume_ofALoopThatWaitsForAnEvent_startsARound() throws InterruptedException {
        start("waiting", () -> {});
        problems.take();

        loop.resume();

        problems.take();
        assertThat(rounds).hasValue(2);
    }

    @Test
    void round_outage_isAProblemButNoInternalError() throws InterruptedException {
        start(
                "cut-off",
                () -> {
                    throw new IOException("no route");
                });

        assertThat(problems.take()).isEqualTo("no route");
        assertThat(problems.take()).isEmpty();
        assertThat(InternalErrors.all()).noneMatch(each -> each.thread().equals("cut-off"));
    }

    @Test
    void wake_severalTimesDuringARound_causesOneMoreRound() throws InterruptedException {
        start(
                "woken",
                () -> {
                    loop.wake();
                    loop.wake();
                    loop.wake();
                });
        problems.take();
        problems.take();

        assertThat(loop.stop(LIMIT)).isTrue();
        assertThat(rounds).hasValue(2);
    }

    @Test
    void stop_taskClearsTheInterrupt_endsTheThread() throws InterruptedException {
        CountDownLatch running = new CountDownLatch(1);
        start(
                "blocked",
                () -> {
                    running.countDown();
                    try {
                        new CountDownLatch(1).await();
                    } catch (InterruptedException _) {
                        problems.add("interrupted");
                    }
                });
        running.await();

        assertThat(loop.stop(LIMIT)).isTrue();
        assertThat(problems).containsExactly("interrupted");
    }

    @Test
    void recordUncaught_threadEnds_isRecorded() throws InterruptedException {
        Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        try {
            InternalErrors.recordUncaught();
            Runnable failing =
                    () -> {
                        throw new IllegalStateException("lost");
                    };
            Thread.ofVirtual().name("ended").start(failing).join();
        } finally {
            Thread.setDefaultUncaughtExceptionHandler(before);
        }

        assertThat(InternalErrors.all())
                .anyMatch(each -> each.thread().equals("ended") && each.text().endsWith("lost"));
    }
}
