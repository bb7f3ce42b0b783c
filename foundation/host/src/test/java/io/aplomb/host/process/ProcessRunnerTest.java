package io.aplomb.host.process;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.host.process.ProcessRunner.Result;
import io.aplomb.linux.Poller;
import io.aplomb.linux.ProcessDescriptor;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.SystemCallException;
import io.aplomb.testkit.Executables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessRunnerTest {

    @TempDir Path directory;

    @Test
    void run_returnsTheStatusAndBothStreams() throws Exception {
        Result result = shell("echo out; echo err >&2; exit 3").capture(100).run(30, SECONDS);
        assertThat(result.status()).isEqualTo(3);
        assertThat(result.output()).isEqualTo("out\n");
        assertThat(result.errors()).isEqualTo("err\n");
    }

    @Test
    void run_killedBySignal_reportsTheStatusAsAShellDoes() throws Exception {
        assertThat(shell("kill -TERM $$").run(30, SECONDS).status()).isEqualTo(143);
    }

    @Test
    void captureMerged_keepsTheOrderAndOnlyTheFirstBytes() throws Exception {
        Result result =
                shell("echo a; echo b >&2; echo c; head -c 3000000 /dev/zero")
                        .captureMerged(6)
                        .run(30, SECONDS);
        assertThat(result.status()).isZero();
        assertThat(result.output()).isEqualTo("a\nb\nc\n");
    }

    @Test
    void outputBuffer_last_keepsTheTail() {
        OutputBuffer buffer = OutputBuffer.last(2);
        buffer.add(new byte[] {'a', 'b', 'c', 'd', 'e'});
        buffer.add(new byte[] {'f'});
        assertThat(buffer.text()).isEqualTo("ef");
    }

    @Test
    void input_largerThanAPipe_isDeliveredOrIgnored() throws Exception {
        String text = "é".repeat(200_000);
        assertThat(shell("cat").input(text).capture(1 << 20).run(30, SECONDS).output())
                .isEqualTo(text);
        assertThat(shell("exec <&-; sleep 0.1").input(text).run(30, SECONDS).status()).isZero();
    }

    @Test
    void environmentAndDirectory_replaceThoseOfThisProcess() throws Exception {
        Result result =
                shell("echo $A:$HOME; pwd -P")
                        .environment(Map.of("A", "1"))
                        .directory("/")
                        .capture(100)
                        .run(30, SECONDS);
        assertThat(result.output()).isEqualTo("1:\n/\n");
    }

    @Test
    void run_scriptWithoutInterpreterLine_isRunByTheShell() throws Exception {
        Path script = Files.writeString(directory.resolve("script"), "exit $1\n");
        Executables.make(script);
        assertThat(new ProcessRunner(List.of(script.toString(), "7")).run(30, SECONDS).status())
                .isEqualTo(7);
    }

    @Test
    void run_missingProgram_throws() {
        assertThatThrownBy(() -> new ProcessRunner(List.of("no-such-program")).run(30, SECONDS))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("no-such-program", "no such file");
    }

    @Test
    void run_nulInAnArgument_throwsInsteadOfTruncating() {
        assertThatThrownBy(() -> shell("true\0; false").run(30, SECONDS))
                .isInstanceOf(IOException.class);
    }

    @Test
    void run_timeout_killsTheGroupAndDescendantsInOtherSessions() throws Exception {
        Result result =
                shell("(sleep 100 & echo $!); setsid sleep 100 & echo $! ; echo $$; wait")
                        .capture(100)
                        .run(2, SECONDS);
        assertThat(result.timedOut()).isTrue();
        assertThat(result.output().lines().toList()).hasSize(3).allMatch(ProcessRunnerTest::exits);
    }

    @Test
    void stopWithSigterm_letsTheProgramHandleTheSignal() throws Exception {
        Result result =
                shell("trap 'echo stopped; kill $!; exit' TERM; sleep 100 & wait")
                        .capture(100)
                        .stopWithSigterm()
                        .drainMs(30_000)
                        .run(2, SECONDS);
        assertThat(result.timedOut()).isTrue();
        assertThat(result.output()).isEqualTo("stopped\n");
    }

    @Test
    void run_interrupted_killsTheProgram() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> shell("exec sleep 101").drainMs(30_000).run(100, SECONDS))
                .isInstanceOf(InterruptedException.class);
        assertThat(ProcessHandle.current().children())
                .noneMatch(child -> child.info().commandLine().orElse("").endsWith("sleep 101"));
    }

    @Test
    void run_backgroundProcessHoldsTheOutput_returnsAndLeavesItRunning() throws Exception {
        Result result = shell("sleep 100 & echo $!").capture(100).drainMs(50).run(30, SECONDS);
        int pid = Integer.parseInt(result.output().strip());
        assertThat(ProcessTable.running(pid)).isPresent();
        ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
    }

    @Test
    void run_backgroundProcessWritesAfterTheRun_isNotKilled() throws Exception {
        String script = "(until [ -e go ]; do sleep 0.02; done; echo one; echo two; touch done) &";
        Result result = shell(script).directory(directory.toString()).capture(100).run(30, SECONDS);
        assertThat(result.status()).isZero();

        Files.createFile(directory.resolve("go"));

        Result waited =
                shell("until [ -e done ]; do sleep 0.02; done")
                        .directory(directory.toString())
                        .run(30, SECONDS);
        assertThat(waited.status()).isZero();
    }

    @Test
    void drainMs_collectsOutputWrittenAfterTheExit() throws Exception {
        Result result =
                shell("(sleep 0.2; echo late) &").capture(100).drainMs(30_000).run(30, SECONDS);
        assertThat(result.output()).isEqualTo("late\n");
    }

    @Test
    void forbidNewPrivileges_setsTheFlagInTheChild() throws Exception {
        ProcessRunner runner = shell("grep -q 'NoNewPrivs:.1' /proc/self/status");
        assertThat(runner.forbidNewPrivileges(true).run(30, SECONDS).status()).isZero();
    }

    private static ProcessRunner shell(String script) {
        return new ProcessRunner(List.of("sh", "-c", script));
    }

    private static boolean exits(String pid) {
        try (Poller poller = Poller.open();
                ProcessDescriptor process = ProcessDescriptor.open(Integer.parseInt(pid))) {
            return !poller.await(List.of(process.fd()), SECONDS.toNanos(10)).isEmpty();
        } catch (SystemCallException gone) {
            return gone.errno() == SystemCallException.ESRCH;
        }
    }
}
