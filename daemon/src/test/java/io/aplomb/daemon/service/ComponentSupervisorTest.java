package io.aplomb.daemon.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.ActionOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComponentSupervisorTest {
    @TempDir Path directory;
    private final FakeComponent component = new FakeComponent();
    private final Deque<Runnable> timers = new ArrayDeque<>();
    private final List<Long> delaysS = new ArrayList<>();
    private Path file;
    private ComponentSupervisor supervisor;

    /** A component that accepts every file whose content is not {@code bad}. */
    private static final class FakeComponent implements Component {
        private String running = "";
        private boolean detached;
        private CompletableFuture<Void> ended = new CompletableFuture<>();

        @Override
        public ActionOutcome apply(Path file) throws IOException {
            String content = Files.readString(file);
            if (content.equals("bad")) {
                return new ActionOutcome(false, file.getFileName() + ":1:1: error");
            }
            running = content;
            ended = new CompletableFuture<>();
            return new ActionOutcome(true, "");
        }

        @Override
        public boolean isRunning() {
            return !running.isEmpty();
        }

        @Override
        public CompletableFuture<Void> ended() {
            return ended;
        }

        @Override
        public void stop() {
            running = "";
            ended.complete(null);
        }

        @Override
        public void detach() {
            detached = true;
        }
    }

    @BeforeEach
    void createSupervisor() {
        file = directory.resolve("a.conf");
        supervisor =
                new ComponentSupervisor(
                        "a",
                        file,
                        component,
                        delay ->
                                task -> {
                                    delaysS.add(delay.toSeconds());
                                    timers.add(task);
                                });
    }

    @Test
    void apply_invalidFile_keepsThePreviousConfigurationAndDoesNotRetry() throws IOException {
        apply("one");
        apply("bad");

        assertThat(component.running).isEqualTo("one");
        assertThat(supervisor.status())
                .contains(
                        new ComponentStatus(
                                "a",
                                file.toString(),
                                ComponentStatus.State.REFUSED,
                                "a.conf:1:1: error"));
        assertThat(timers).isEmpty();
    }

    @Test
    void apply_failedStart_isRetriedWithGrowingDelaysUntilItSucceeds() throws IOException {
        apply("bad");
        for (int i = 0; i < 7; i++) {
            timers.remove().run();
        }
        assertThat(state()).isEqualTo(ComponentStatus.State.FAILED);

        Files.writeString(file, "one");
        timers.remove().run();

        assertThat(delaysS).containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 60L, 60L);
        assertThat(state()).isEqualTo(ComponentStatus.State.RUNNING);
        assertThat(timers).isEmpty();
    }

    @Test
    void apply_brokenLink_stopsNothing() throws IOException {
        Path target = Files.writeString(directory.resolve("target"), "one");
        Files.createSymbolicLink(file, target);
        supervisor.apply();
        Files.delete(target);
        supervisor.apply();

        assertThat(component.running).isEqualTo("one");
        assertThat(state()).isEqualTo(ComponentStatus.State.REFUSED);
    }

    @Test
    void apply_removedFile_stopsTheComponentForGood() throws IOException {
        apply("one");
        Files.delete(file);
        supervisor.apply();
        runTimers();

        assertThat(component.isRunning()).isFalse();
        assertThat(supervisor.status()).isEmpty();
    }

    @Test
    void component_endsByItself_isStartedAgain() throws IOException {
        apply("one");
        component.stop();
        timers.remove().run();
        assertThat(state()).isEqualTo(ComponentStatus.State.FAILED);

        runTimers();

        assertThat(component.running).isEqualTo("one");
    }

    @Test
    void close_withAPendingRetry_startsNothing() throws IOException {
        apply("bad");
        Files.writeString(file, "one");
        supervisor.close(false);
        runTimers();

        assertThat(component.isRunning()).isFalse();
    }

    @Test
    void close_afterDetaching_leavesTheComponentRunning() throws IOException {
        apply("one");
        supervisor.close(true);
        supervisor.close(false);

        assertThat(component.detached).isTrue();
        assertThat(component.running).isEqualTo("one");
    }

    private void apply(String content) throws IOException {
        Files.writeString(file, content);
        supervisor.apply();
    }

    private ComponentStatus.State state() {
        return supervisor.status().orElseThrow().state();
    }

    private void runTimers() {
        for (int i = 0; i < 10 && !timers.isEmpty(); i++) {
            timers.remove().run();
        }
    }
}
