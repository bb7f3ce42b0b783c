package io.aplomb.doctor.gather;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.linux.RunningProcess;
import java.util.List;
import org.junit.jupiter.api.Test;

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
    void process_exitingDuringExamination_isIgnored() throws Exception {
        Process process = new ProcessBuilder("cat").start();
        RunningProcess seen = new RunningProcess((int) process.pid(), "java", PROXY);
        assertThat(ProgramTable.local(seen).orElseThrow().files()).containsExactly("/lab/a.cfg");

        process.destroyForcibly().waitFor();

        assertThat(ProgramTable.local(seen)).isEmpty();
    }
}
