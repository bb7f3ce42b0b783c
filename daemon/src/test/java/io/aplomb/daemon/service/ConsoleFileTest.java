package io.aplomb.daemon.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.daemon.console.ConsoleOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConsoleFileTest {
    private static ConsoleOptions read(String text) throws IOException {
        return ConsoleFile.read(
                Path.of("/etc/aplomb/console.conf"), text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void read_onlyComments_givesTheDefaults() throws IOException {
        assertThat(read("\n  # listen 0.0.0.0:1\n")).isEqualTo(ConsoleOptions.DEFAULT);
    }

    @Test
    void read_allSettings_resolvesTheCertificateBesideTheFile() throws IOException {
        assertThat(read("listen 127.0.0.2:9 # here\ncertificate my site.pem\nhost a\n host b\n"))
                .isEqualTo(
                        new ConsoleOptions(
                                new InetSocketAddress("127.0.0.2", 9),
                                Optional.of(Path.of("/etc/aplomb/my site.pem")),
                                List.of("a", "b")));
    }

    @Test
    void read_errors_areAllReportedWithTheirPositions() {
        assertThatThrownBy(() -> read("listen 8404\n  port 1\nhost\n"))
                .hasMessageContainingAll(
                        "console.conf:1:8: error: expected ADDRESS:PORT",
                        "console.conf:2:3: error: unknown setting",
                        "console.conf:3:5: error: expected a value");
    }
}
