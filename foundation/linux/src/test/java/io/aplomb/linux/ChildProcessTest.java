package io.aplomb.linux;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.linux.ChildProcess.Command;
import io.aplomb.linux.ChildProcess.Termination;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildProcessTest {

    @TempDir Path home;

    private Command sh(String script) {
        return new Command(
                "/bin/sh",
                List.of("sh", "-c", script),
                Map.of("PATH", "/usr/bin:/bin", "A", "é"),
                home.toString(),
                null);
    }

    private static Termination awaitExit(ChildProcess child) throws SystemCallException {
        try (Poller poller = Poller.open()) {
            List<Integer> ready =
                    poller.await(List.of(child.processFd()), TimeUnit.SECONDS.toNanos(60));
            assertThat(ready).containsExactly(child.processFd());
        }
        return child.reap().orElseThrow();
    }

    @Test
    void exitPipe_becomesReadableWhenTheChildExits() throws Exception {
        var command =
                new ChildProcess.Command(
                        "/bin/sh", List.of("sh", "-c", "read line"), Map.of(), ".", null);
        try (Poller poller = Poller.open();
                ChildProcess child = ChildProcess.start(command, true, false)) {
            int fd = ChildProcess.exitPipe(child.pid());
            assertThat(poller.await(List.of(fd), 50_000_000)).isEmpty();
            child.closeInput();
            assertThat(poller.await(List.of(fd), 30_000_000_000L)).containsExactly(fd);
            assertThat(child.reap()).contains(new ChildProcess.Termination.Exited(1));
            Descriptors.close(fd);
        }
    }

    @Test
    void start_child_inheritsOnlyWhatWasSpecified() throws Exception {
        // Avoid a pipeline, because the shell would briefly hold its descriptors.
        String script = "echo $A; pwd; cat; echo oops >&2; ls /proc/$$/fd; exit 7";
        try (ChildProcess child = ChildProcess.start(sh(script))) {
            assertThat(awaitExit(child)).isEqualTo(new Termination.Exited(7));
            assertThat(new String(Descriptors.read(child.outputFd(), 4096), UTF_8))
                    .isEqualTo("é\n" + home + "\n0\n1\n2\n");
            assertThat(new String(Descriptors.read(child.errorFd(), 4096), UTF_8))
                    .isEqualTo("oops\n");
        }
    }

    @Test
    void signal_reachesItsWholeGroup_untilItIsReaped() throws Exception {
        try (ChildProcess child = ChildProcess.start(sh("sleep 1000 & wait"))) {
            assertThat(Children.ownedPids()).contains(child.pid());
            ProcessStatus status = ProcessTable.status(child.pid()).orElseThrow();
            assertThat(status.session()).isEqualTo(child.pid());
            assertThat(status.group()).isEqualTo(child.pid());
            assertThat(child.reap()).isEmpty();
            assertThat(child.signal(ChildProcess.SIGKILL)).isTrue();
            assertThat(awaitExit(child)).isEqualTo(new Termination.Signalled(ChildProcess.SIGKILL));
            assertThat(child.signal(ChildProcess.SIGKILL)).isFalse();
            assertThat(Children.ownedPids()).doesNotContain(child.pid());
        }
    }

    @Test
    void start_withLogFile_appends() throws Exception {
        Path log = home.resolve("log");
        Files.writeString(log, "before\n");
        Command command = sh("echo out; echo err >&2");
        try (ChildProcess child =
                ChildProcess.start(
                        new Command(
                                command.executable(),
                                command.arguments(),
                                command.environment(),
                                command.directory(),
                                log.toString()))) {
            assertThat(awaitExit(child)).isEqualTo(new Termination.Exited(0));
        }
        assertThat(log).hasContent("before\nout\nerr\n");
    }

    @Test
    void start_missingProgram_throws() {
        Command none = new Command("/no/such", List.of("such"), Map.of(), "/", null);
        assertThatThrownBy(() -> ChildProcess.start(none))
                .isInstanceOfSatisfying(
                        SystemCallException.class,
                        refused -> assertThat(refused.errno()).isEqualTo(2));
    }

    @Test
    void reap_foreignProcess_isNotReaped() throws Exception {
        assertThat(Processes.reap(1)).isFalse();
        try (ChildProcess child = ChildProcess.start(sh("sleep 1000"))) {
            assertThat(Processes.reap(child.pid())).as("it runs").isFalse();
            assertThat(child.signal(ChildProcess.SIGKILL)).isTrue();
            assertThat(awaitExit(child)).isEqualTo(new Termination.Signalled(ChildProcess.SIGKILL));
        }
    }
}
