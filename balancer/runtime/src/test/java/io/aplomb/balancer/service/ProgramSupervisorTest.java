package io.aplomb.balancer.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.admin.MasterControl;
import io.aplomb.balancer.model.Lifecycle;
import io.aplomb.balancer.model.Program;
import io.aplomb.testkit.Polling;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the processes of {@code program} sections. */
class ProgramSupervisorTest {
    private final CompletableFuture<Integer> failure = new CompletableFuture<>();
    private final ProgramSupervisor programs =
            new ProgramSupervisor(Path.of("/"), failure::complete);

    @AfterEach
    void stop() {
        programs.stop();
    }

    private List<String> use(Program... all) {
        return programs.apply(
                new Lifecycle(true, false, List.of(all), 0, 0, -1), Map.of("STATUS", "7"));
    }

    private static Program program(String name, boolean startsOnReload, String... command) {
        return new Program(name, List.of(command), null, null, startsOnReload);
    }

    private List<Long> processes() {
        return programs.list().stream().map(MasterControl.Child::processId).toList();
    }

    @Test
    void apply_again_replacesThoseThatStartOnReload() throws Exception {
        Program[] both = {program("kept", false, "cat"), program("replaced", true, "cat")};
        use(both);
        List<Long> before = processes();
        use(both);
        Polling.await(
                "the former has ended",
                () -> !processes().contains(before.getLast()),
                () -> programs.list().toString());
        assertThat(processes()).hasSize(2).contains(before.getFirst());
        programs.stop();
        Polling.await(
                "all have ended", () -> processes().isEmpty(), () -> programs.list().toString());
        assertThat(failure).isNotDone();
    }

    @Test
    void program_thatFails_isReportedWithItsStatus() throws Exception {
        use(program("bad", true, "sh", "-c", "exit $STATUS"));
        assertThat(failure.get(2, TimeUnit.MINUTES)).isEqualTo(7);
    }

    @Test
    void apply_missingCommand_namesIt() {
        assertThat(use(program("none", true, "/no/such")))
                .singleElement()
                .asString()
                .contains("'none'", "/no/such");
    }
}
