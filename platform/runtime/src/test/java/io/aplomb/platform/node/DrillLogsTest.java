package io.aplomb.platform.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the files to which a drill appends. */
class DrillLogsTest {
    private final DrillLogs logs = new DrillLogs();

    @TempDir private Path shared;

    @Test
    void appendedLines_areRead_untilTheFileIsCleared() throws Exception {
        logs.append(shared, false, "n1", "[1]");
        logs.append(shared, false, "n1", "[2]");
        assertThat(logs.read(shared, "n1")).isEqualTo("[1]\n[2]\n");

        logs.clear(shared, "n1", false);
        assertThat(shared.resolve(".aplomb-drill-n1")).isEmptyFile();
        logs.clear(shared, "n1", true);
        assertThat(shared).isEmptyDirectory();
        assertThat(logs.read(shared, "n1")).isEmpty();
    }

    @Test
    void linkOfTheApplication_isNotFollowed() throws Exception {
        Path secret = Files.writeString(shared.resolve("secret"), "[7]");
        Files.createSymbolicLink(shared.resolve(".aplomb-drill-n1"), secret);

        assertThatThrownBy(() -> logs.append(shared, false, "n1", "[1]"))
                .isInstanceOf(IOException.class);
        assertThatThrownBy(() -> logs.read(shared, "n1")).isInstanceOf(IOException.class);
        logs.clear(shared, "n1", false);
        assertThat(secret).hasContent("[7]");
    }

    @Test
    void volumeThatIsNotMounted_getsNoWrite() {
        assertThatThrownBy(() -> logs.append(shared, true, "n1", "[1]"))
                .hasMessageContaining("is not mounted");
        assertThat(shared).isEmptyDirectory();
    }
}
