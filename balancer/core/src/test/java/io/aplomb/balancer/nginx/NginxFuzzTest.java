package io.aplomb.balancer.nginx;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.aplomb.balancer.haproxy.compile.LoadOptions;
import io.aplomb.balancer.haproxy.compile.LoadResult;
import io.aplomb.balancer.haproxy.syntax.ConfigSource;
import io.aplomb.balancer.nginx.compile.NginxConfig;
import io.aplomb.base.Bytes;
import io.aplomb.base.Check;
import io.aplomb.base.Diagnostic;
import io.aplomb.base.Severity;
import io.aplomb.base.SourcePosition;
import io.aplomb.testkit.FuzzInputs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Fuzz target for the nginx loader: for any input, it must terminate, throw nothing, and report
 * only positions that have a line. The committed inputs run in every build. To search for new ones,
 * set the environment variable {@code JAZZER_FUZZ=1} and run this class alone.
 */
class NginxFuzzTest {

    /** Resolver that returns the same bytes for every path, so that includes are recursive. */
    private record OneFile(Bytes bytes) implements NginxFiles {
        @Override
        public Kind kind(String path) {
            return Kind.FILE;
        }

        @Override
        public Content read(String path) {
            return new Content.Data(bytes);
        }

        @Override
        public List<String> matching(String pattern) {
            return List.of("a.conf");
        }
    }

    @Test
    void load_committedInputs_keepTheInvariants() throws IOException {
        FuzzInputs.replay(getClass(), "load", this::load);
    }

    @FuzzTest(maxDuration = "60s")
    void load(byte[] input) {
        ConfigSource source =
                new ConfigSource("fuzz", new String(input, StandardCharsets.ISO_8859_1));
        LoadResult result =
                NginxConfig.load(
                        List.of(source), new OneFile(Bytes.of(input)), LoadOptions.forHost("fuzz"));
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
