package io.aplomb.platform.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.aplomb.base.command.CommandTable;
import io.aplomb.platform.apply.Source;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which commands refuse a file that an earlier release has accepted. */
class CheckedCommandsTest {
    private static final String FILE =
            """
            name: shop
            machines: {n1: 192.0.2.11}
            entry: {address: 192.0.2.100}
            applications:
              web: {on: n1, command: "server {secret:token}"}
            """;

    @TempDir Path directory;
    private String text = FILE;

    private Source source(String command, String... arguments) throws Exception {
        Path file = Files.writeString(directory.resolve("platform.yaml"), text);
        return PlatformCommands.checkedFor(
                CommandTable.get(command).parse(List.of(arguments)), Source.open(file.toString()));
    }

    @Test
    void commandThatPlansOrApplies_refusesIt() {
        for (String command : List.of("plan", "apply", "drill")) {
            assertThatIOException()
                    .isThrownBy(() -> source(command))
                    .withMessageContaining("platform.yaml:5:26: error: a command line cannot");
        }
    }

    @Test
    void fileWithoutSafeguards_isRefusedOnlyByApply() throws Exception {
        text = FILE.replace(" {secret:token}", "");

        assertThatIOException()
                .isThrownBy(() -> source("apply"))
                .withMessageContainingAll("tls: none", "alerts: none");
        assertThat(source("machine", "replace", "n1").isChecked()).isTrue();
        assertThat(source("drill").isChecked()).isTrue();
    }

    @Test
    void commandThatNeedsThePlatformAsItWas_acceptsIt() throws Exception {
        assertThat(source("maintain").isChecked()).isFalse();
        assertThat(source("rebuild", "--key", "key").isChecked()).isFalse();
    }
}
