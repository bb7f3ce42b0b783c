package io.aplomb.vip.keepalived;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.aplomb.base.Bytes;
import io.aplomb.base.Check;
import io.aplomb.base.Diagnostic;
import io.aplomb.base.Severity;
import io.aplomb.base.SourcePosition;
import io.aplomb.testkit.FuzzInputs;
import io.aplomb.vip.keepalived.compile.KeepalivedConfig;
import io.aplomb.vip.keepalived.compile.LoadResult;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Fuzz target for the whole parser. For any input it must terminate without throwing, and every
 * position must have a line. The committed inputs run in every build; to search for new ones, set
 * {@code JAZZER_FUZZ=1} and run this class alone.
 */
class KeepalivedFuzzTest {

    /** File system in which every path has the same content, so that includes are recursive. */
    private record OneFile(Bytes bytes) implements KeepalivedFiles {
        @Override
        public Content read(String path) {
            return new Content.Data(bytes);
        }

        @Override
        public List<String> list(String directory) {
            return List.of("a.conf");
        }
    }

    @Test
    void load_committedInputs_keepTheInvariants() throws IOException {
        FuzzInputs.replay(getClass(), "load", this::load);
    }

    @FuzzTest(maxDuration = "60s")
    void load(byte[] input) {
        LoadResult result =
                KeepalivedConfig.load(
                        "fuzz", new OneFile(Bytes.of(input)), new LoadOptions("a", "a", 1));
        for (Diagnostic diagnostic : result.diagnostics()) {
            SourcePosition position = diagnostic.position();
            Check.state(position.line() >= 0 && position.column() >= 0, "position");
            Check.state(!diagnostic.render().isEmpty(), "rendered");
        }
        boolean refused =
                result.diagnostics().stream().anyMatch(d -> d.severity() == Severity.ERROR);
        Check.state(refused == (result.config() == null), "a model exactly when there is no error");
    }
}
