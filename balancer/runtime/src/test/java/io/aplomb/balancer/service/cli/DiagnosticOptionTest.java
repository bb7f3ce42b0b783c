package io.aplomb.balancer.service.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.service.HaproxyProgram;
import io.aplomb.host.process.ProcessSignals;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the {@code -dD} option. */
class DiagnosticOptionTest {

    /** Valid but without a listener, so that no run starts serving. */
    private static final String CONFIG =
            """
            global
                zero-warning
            .diag "look here"
            backend table
                stick-table type ip size 9
            """;

    @ParameterizedTest
    @CsvSource({"-db, false, false", "-c, false, true", "-dD, true, true"})
    void diagLinesAndAdvice_arePrintedOnRequest_andAreNotWarnings(
            String option, boolean diagLine, boolean advice, @TempDir Path directory)
            throws Exception {
        Path file = Files.writeString(directory.resolve("a.cfg"), CONFIG);
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, UTF_8);
        var run =
                new ProxyRun(
                        Optional.of(new HaproxyProgram("test")),
                        Map.of(),
                        ProcessSignals::detached,
                        out,
                        out,
                        "test");

        assertThat(run.run(List.of(option, "-dW", "-f", file.toString()))).isNotZero();

        String output = bytes.toString(UTF_8);
        assertThat(output).contains("listener").doesNotContain("zero-warning");
        assertThat(output.contains("look here")).as(output).isEqualTo(diagLine);
        assertThat(output.contains("never expire")).as(output).isEqualTo(advice);
    }
}
