package io.aplomb.cluster.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.linux.ChildProcess;
import io.aplomb.linux.Processes;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.SlowTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BatchProgramTest {
    private static final int SIGALRM = 14;

    @TempDir private Path directory;
    private final Semaphore exits = new Semaphore(0);

    /** Each call returns a new handle, as a restarted daemon has. */
    private BatchProgram program(String command) {
        return new BatchProgram(
                AgentPaths.of("n", directory),
                "task",
                Map.of(
                        "command",
                        command,
                        "directory",
                        directory.toString(),
                        "environment",
                        "KEY={secret:key} LANG=C",
                        "oom_score_adj",
                        "900"));
    }

    private void start(String command, int limitS) throws Exception {
        program(command).start(_ -> "value", Duration.ofSeconds(limitS), exits::release);
    }

    @AfterEach
    void stop() throws Exception {
        program("").stop();
    }

    @Test
    void run_hasItsSecretsAndItsScore_andLeavesItsStatus() throws Exception {
        start("echo $KEY $LANG $(cat /proc/self/oom_score_adj); exit 3", 60);
        exits.acquire();
        assertThat(program("").failure()).contains("exited with status 3");
        assertThat(directory.resolve("agent-logs/task.log")).hasContent("value C 900");
    }

    @Test
    @SlowTest
    void run_endsAtItsLimit() throws Exception {
        start("tail -f /dev/null", 1);
        exits.acquire();
        assertThat(program("").failure()).contains("exceeded its time limit");
    }

    @ParameterizedTest
    @ValueSource(strings = {"./slow", "./slow; :", "trap : TERM; ./slow; :", "setsid ./slow"})
    @SlowTest
    void stop_givesTheProgramOneSignalAndItsTime(String command) throws Exception {
        SlowProgram slow = new SlowProgram(directory);
        start(command, 60);
        slow.awaitStart();
        program("").stop();
        assertThat(slow.notes()).isEqualTo(SlowProgram.CLEAN_EXIT);
    }

    @Test
    @SlowTest
    void limit_givesAProgramBehindAShellItsTime() throws Exception {
        SlowProgram slow = new SlowProgram(directory);
        start("./slow; :", 600);
        slow.awaitStart();

        // timeout(1) takes SIGALRM for the end of its time, which thus cannot precede the start.
        int wrapper =
                new ProcessRecord(AgentPaths.of("n", directory), "task")
                        .running()
                        .orElseThrow()
                        .pid();
        long timeout =
                ProcessHandle.of(wrapper).orElseThrow().children().findFirst().orElseThrow().pid();
        assertThat(Processes.signal((int) timeout, SIGALRM)).isTrue();
        exits.acquire();
        program("").stop();
        assertThat(slow.notes()).isEqualTo(SlowProgram.CLEAN_EXIT);
        assertThat(program("").failure()).contains("exceeded its time limit");
    }

    @Test
    @SlowTest
    void interrupt_givesTheCallersProgramOneSignalAndItsTime() throws Exception {
        SlowProgram slow = new SlowProgram(directory);
        ChildProcess child = ChildProcess.start(program("./slow; :").prepare(_ -> "value"));
        try (child) {
            slow.awaitStart();
            program("").interrupt();
            assertThat(child.reap()).isPresent();
        }
        assertThat(slow.notes()).isEqualTo(SlowProgram.CLEAN_EXIT);
    }

    @Test
    void runInProgress_excludesAnother_andGetsSigtermAtAStop() throws Exception {
        start("trap ': >ended; exit' TERM; tail -f /dev/null & : >begun; wait", 60);
        Polling.await("the start", () -> Files.exists(directory.resolve("begun")), () -> "");
        start("touch second", 60);
        program("").stop();
        assertThat(directory.resolve("ended")).exists();
        assertThat(directory.resolve("second")).doesNotExist();
        assertThat(program("").failure()).contains("was interrupted");
    }
}
