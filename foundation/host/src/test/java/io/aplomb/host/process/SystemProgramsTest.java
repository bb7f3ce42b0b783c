package io.aplomb.host.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SystemProgramsTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @Test
    void runner_passesOnNothingOfThisProcess() throws Exception {
        assertThat(run(LIMIT, "env").lines())
                .containsExactlyInAnyOrder(
                        "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
                        "LC_ALL=C.UTF-8");
        assertThat(run(LIMIT, "pwd")).isEqualTo("/\n");
    }

    @Test
    void output_failure_reportsTheLastErrorsAndNoOutput() {
        assertThatThrownBy(() -> run(LIMIT, "sh", "-c", "echo secret; seq 5 >&2; exit 3"))
                .hasMessage("sh has failed with status 3: 3; 4; 5");
    }

    @Test
    void output_limitExceeded_reportsATimeout() {
        assertThatThrownBy(() -> run(Duration.ofMillis(1), "sleep", "60"))
                .hasMessage("sleep has timed out");
    }

    private static String run(Duration limit, String... command)
            throws IOException, InterruptedException {
        return SystemPrograms.output(
                command[0], SystemPrograms.runner(List.of(command)).capture(1000), limit);
    }
}
