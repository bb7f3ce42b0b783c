package io.aplomb.platform.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.host.account.SystemAccount;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogDirectoryTest {
    @Test
    @SystemTest
    void groupWritableParent_isAccepted_butNoLinkOrSharedDirectory(@TempDir Path parent)
            throws IOException {
        assumeTrue(SystemAccount.canSwitch());
        Files.setAttribute(parent, "unix:mode", 0775);
        Path directory = Files.createDirectory(parent.toRealPath().resolve("server"));
        Files.setAttribute(directory, "unix:mode", 0750);
        Files.setAttribute(
                Files.writeString(directory.resolve("a.log"), "line"), "unix:mode", 0644);
        LogDirectory logs = new LogDirectory(directory);
        for (int owner : List.of(65_534, 0)) {
            Files.setAttribute(directory, "unix:uid", owner);
            assertThat(logs.names()).containsExactly("a.log");
            try (var channel = logs.open("a.log")) {
                assertThat(channel.size()).isEqualTo(4);
            }
        }

        Path link = Files.createSymbolicLink(parent.resolve("link"), directory);
        assertThatIOException().isThrownBy(new LogDirectory(link)::names);
        Files.setAttribute(directory, "unix:mode", 0770);
        assertThatIOException().isThrownBy(logs::names);
    }
}
