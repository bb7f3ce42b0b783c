package io.aplomb.platform.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.api.platform.CommandRun;
import io.aplomb.testkit.Polling;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CommandRunsTest {

    private final CommandRuns runs = new CommandRuns();

    private CommandRun end(CommandRun started) throws Exception {
        Polling.await("the end", () -> !runs.progress(started.id()).running(), () -> "");
        return runs.progress(started.id());
    }

    @Test
    void command_isDoneOnlyOnceItHasReturned() throws Exception {
        CountDownLatch seen = new CountDownLatch(1);
        CommandRun started =
                runs.start(
                        "n1",
                        "restart",
                        out -> {
                            out.println("drain");
                            seen.await();
                        });
        Polling.await(
                "a line", () -> runs.progress(started.id()).lines().contains("drain"), () -> "");

        assertThat(runs.progress(started.id()).done()).isFalse();
        seen.countDown();
        assertThat(end(started).done()).isTrue();
    }

    @Test
    void failure_isNotDone_andEndsTheLinesThatAreKept() throws Exception {
        CommandRun run =
                end(
                        runs.start(
                                "n1",
                                "restart",
                                out -> {
                                    IntStream.range(0, 1000).forEach(out::println);
                                    throw new IOException("it fails its check");
                                }));

        assertThat(run.done()).isFalse();
        assertThat(run.lines()).hasSize(200).endsWith("999", "Error: it fails its check");
    }

    @Test
    void laterCommands_displaceOnlyThoseThatHaveEnded() throws Exception {
        CommandRun waiting = runs.start("n1", "backup", _ -> new CountDownLatch(1).await());
        CommandRun first = end(runs.start("n1", "restart", _ -> {}));
        for (int i = 0; i < 20; i++) {
            end(runs.start("n1", "restart", _ -> {}));
        }

        assertThatThrownBy(() -> runs.progress(first.id())).hasMessageContaining("no longer knows");
        assertThat(runs.progress(waiting.id()).running()).isTrue();
        runs.interrupt();
        assertThat(end(waiting).done()).isFalse();
    }
}
