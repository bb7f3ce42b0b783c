package io.aplomb.cluster.cib;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.base.Diagnostics;
import io.aplomb.cluster.model.Element;
import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the reader and writer on the scheduler corpus, which Pacemaker wrote. */
final class CorpusTest {

    private static List<Path> states() throws IOException {
        Path directory = ProjectDirectory.root().resolveSibling("shared/golden/pacemaker/xml");
        assumeTrue(
                Files.exists(directory),
                "an optional corpus, which is not part of the repository, is missing");
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".xml")).sorted().toList();
        }
    }

    @Test
    void readAndWrite_everyState_roundTripsWithoutDiagnostics() throws IOException {
        List<Path> states = states();
        for (Path state : states) {
            String name = state.getFileName().toString();
            Diagnostics diagnostics = new Diagnostics();
            Element read =
                    CibReader.readAsWritten(Files.readString(state), name, diagnostics)
                            .orElseThrow(() -> new AssertionError(diagnostics.render()));

            String text = CibWriter.write(read);

            assertThat(diagnostics.render()).isEmpty();
            assertThat(
                            CibReader.readAsWritten(text, name, diagnostics)
                                    .map(CibWriterTest::withoutLines))
                    .as(name)
                    .hasValue(CibWriterTest.withoutLines(read));
        }
        assertThat(states).hasSizeGreaterThanOrEqualTo(270);
    }

    @Test
    void write_statesWithoutComments_matchPacemakerText() throws IOException {
        int same = 0;
        for (Path state : states()) {
            String text = Files.readString(state);
            Element read = CibReader.readAsWritten(text, "x", new Diagnostics()).orElseThrow();
            same += CibWriter.write(read).equals(text) ? 1 : 0;
        }
        // The others were edited by hand and contain comments, tabs or blank lines.
        assertThat(same).isGreaterThanOrEqualTo(246);
    }

    @Test
    void read_everyState_isValid() throws IOException {
        for (Path state : states()) {
            Diagnostics diagnostics = new Diagnostics();

            assertThat(CibReader.read(Files.readString(state), "x", diagnostics)).isPresent();
            assertThat(diagnostics.render()).isEmpty();
        }
    }
}
