package io.aplomb.doctor.gather;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.host.control.ProcessRegistry;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.RunningProcess;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which processes count as running on this machine. */
final class ProgramTableTest {
    private static final List<String> PROXY =
            List.of(
                    "java",
                    "-Daplomb.program=aplomb",
                    "-jar",
                    "a.jar",
                    "proxy",
                    "-f",
                    "/lab/a.cfg");

    /** The process may have belonged to another machine, so its configuration must be ignored. */
    @Test
    void process_exitingDuringExamination_isIgnored(@TempDir Path run) throws Exception {
        Process process = new ProcessBuilder("cat").start();
        RunningProcess seen = new RunningProcess((int) process.pid(), "java", PROXY);
        Map<String, String> environment = Map.of("APLOMB_RUN", run.toString());
        ProcessRegistry.register(environment, "proxy", seen.pid(), List.of(Path.of("/lab/b.cfg")));
        List<ProcessRegistry.Entry> registered = ProcessRegistry.entries(environment);
        assertThat(ProgramTable.local(seen, registered).orElseThrow().files())
                .containsExactly("/lab/b.cfg");

        process.destroyForcibly().waitFor();

        assertThat(ProgramTable.local(seen, registered)).isEmpty();
    }

    @Test
    void commandLine_ofOwnJvm_isUsed() {
        RunningProcess seen =
                new RunningProcess((int) ProcessHandle.current().pid(), "java", PROXY);

        assertThat(ProgramTable.local(seen, List.of()).orElseThrow().files())
                .containsExactly("/lab/a.cfg");
    }

    @Test
    void commandLine_ofAnotherProgram_isIgnored() throws Exception {
        Process process = new ProcessBuilder("cat").start();
        try {
            assertThat(
                            ProgramTable.local(
                                    new RunningProcess((int) process.pid(), "java", PROXY),
                                    List.of()))
                    .isEmpty();
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    @SystemTest
    void nameAndCommandLine_ofAnotherUser_areIgnored(@TempDir Path directory) throws Exception {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path java = Files.copy(Path.of("/bin/cat"), directory.resolve("java"));
        Process process = new ProcessBuilder("setpriv", "--reuid=65534", java.toString()).start();
        try {
            int pid = (int) process.pid();
            Polling.await(
                    "the program starts",
                    () -> ProcessTable.find(pid).orElseThrow().name().equals("java"),
                    () -> "");

            assertThat(ProgramTable.local(new RunningProcess(pid, "java", PROXY), List.of()))
                    .isEmpty();
            assertThat(ProgramTable.local(new RunningProcess(pid, "haproxy", List.of()), List.of()))
                    .isEmpty();
        } finally {
            process.destroyForcibly().waitFor();
        }
    }
}
