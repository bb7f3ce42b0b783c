package io.aplomb.doctor.gather;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.doctor.facts.Program;
import io.aplomb.doctor.facts.Program.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies that unreadable facts cause errors instead of being treated as absent. */
final class UnreadableFactsTest {
    @TempDir private Path folder;

    @Test
    void proxyRunsWithABrokenFile_itsPlaceIsNamed() throws Exception {
        Path file = Files.writeString(folder.resolve("a.cfg"), "listen web\n    bind nowhere:x\n");
        Program proxy = new Program(1, "java", Part.PROXY, List.of(file.toString()), 9, 9, 0, "");

        assertThatThrownBy(() -> requireAll(proxy))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(file + ":2:");

        Files.delete(file);
        assertThatThrownBy(() -> requireAll(proxy)).hasMessageContaining(file.toString());
    }

    private static void requireAll(Program program) throws IOException {
        ConfigurationReader.requireAll(
                ConfigurationReader.ofMachine("lb1", true).inForce(List.of(program)));
    }

    @Test
    void membersOfTheClusterAreDamaged_theirFileIsNamed() throws Exception {
        Path file = Files.writeString(folder.resolve("membership"), "?");

        assertThatThrownBy(
                        () ->
                                new FactGatherer("lb1", "1.0", folder)
                                        .gatherForChanges(Optional.empty()))
                .hasMessageContaining(file.toString());
    }

    @Test
    void programRefuses_itIsSaid_andNotTakenForOneThatIsNotInstalled() throws Exception {
        assertThatThrownBy(() -> CommandOutput.of("ls", "/nowhere"))
                .hasMessageContaining("/nowhere");
        assertThat(CommandOutput.of("no-such-program")).isEmpty();
    }
}
