package io.aplomb.balancer.service.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Verifies that {@code -cc} gives the same exit codes as HAProxy 2.6. */
class ConditionOptionTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "defined(A)|0",
                "streq(\"$A\",b) && version_atleast(2.4)|0",
                "defined(B)|1",
                "0|1",
                "feature(ZLIB) && !feature(LUA) && ssllib_name_startswith(Boring)|0",
                "openssl_version_atleast(1.0.2k) && openssl_version_before(3.0.0-beta1)|0",
                "foo(|2",
                "1 x|2"
            })
    void run_condition_givesItsExitCode(String condition, int code) {
        PrintStream nowhere =
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        ProxyRun run =
                new ProxyRun(
                        Optional.empty(),
                        Map.of("A", "b"),
                        () -> {
                            throw new AssertionError("nothing is started");
                        },
                        nowhere,
                        nowhere,
                        "test");
        assertThat(run.run(List.of("-cc", condition))).isEqualTo(code);
    }
}
