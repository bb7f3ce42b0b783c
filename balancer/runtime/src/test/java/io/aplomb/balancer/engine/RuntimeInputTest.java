package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the input size limits of the runtime socket. */
class RuntimeInputTest {
    @TempDir private Path directory;

    private String send(String global, String input) throws Exception {
        Path socket = directory.resolve("s");
        try (var _ =
                ServerUnderTest.start(
                        ServerUnderTest.global(
                                "stats timeout 1m\nstats socket " + socket + "\n" + global))) {
            return RuntimeClient.send(socket, input);
        }
    }

    @Test
    void commands_moreThanABufferHolds_areAllAnswered() throws Exception {
        String command = "show version <<\n" + "é".repeat(500) + "\n\n";
        assertThat(send("", "prompt\n" + command.repeat(60) + "quit").lines())
                .filteredOn("> + + test"::equals)
                .hasSize(60);
    }

    @Test
    void payload_withALargerBufsize_mayBeLarger() throws Exception {
        assertThat(send("tune.bufsize 65536", "show version <<\n" + "x".repeat(40_000) + "\n"))
                .isEqualTo("test\n\n");
    }
}
