package io.aplomb.cluster.cib;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.aplomb.base.Check;
import io.aplomb.base.Diagnostic;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.cluster.model.Element;
import io.aplomb.testkit.FuzzInputs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Fuzz target for the reader. For any text, it must terminate without throwing, return a tree
 * exactly when there is no error, and round-trip that tree through the writer. The committed inputs
 * run in every build; to search for new ones, set the environment variable {@code JAZZER_FUZZ=1}
 * and run this class alone.
 */
class CibFuzzTest {

    @Test
    void read_committedInputs_keepTheInvariants() throws IOException {
        FuzzInputs.replay(getClass(), "read", this::read);
    }

    @FuzzTest(maxDuration = "60s")
    void read(byte[] input) {
        check(new String(input, StandardCharsets.UTF_8));
    }

    static void check(String text) {
        Diagnostics diagnostics = new Diagnostics();
        Optional<Element> read = CibReader.readAsWritten(text, "fuzz", diagnostics);
        for (Diagnostic diagnostic : diagnostics.all()) {
            SourcePosition position = diagnostic.position();
            Check.state(position.line() >= 0 && position.column() >= 0, "position");
            Check.state(!diagnostic.render().isEmpty(), "rendered");
        }
        Check.state(read.isPresent() != diagnostics.hasErrors(), "a tree unless there is an error");
        if (read.isPresent()) {
            Optional<Element> again =
                    CibReader.readAsWritten(
                            CibWriter.write(read.get()), "again", new Diagnostics());
            Check.state(
                    again.map(CibWriterTest::withoutLines)
                            .equals(Optional.of(CibWriterTest.withoutLines(read.get()))),
                    "the same tree");
            CibUpgrade.toCurrent(read.get());
        }
    }
}
