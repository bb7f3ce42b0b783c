package io.aplomb.platform.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.linux.Descriptors;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
        assertThat(logs.read(shared, false, "n1")).isEqualTo("[1]\n[2]\n");

        logs.clear(shared, "n1", false);
        assertThat(shared.resolve(".aplomb-drill-n1")).isEmptyFile();
        logs.clear(shared, "n1", true);
        assertThat(shared).isEmptyDirectory();
        assertThat(logs.read(shared, false, "n1")).isEmpty();
    }

    @Test
    void linkOfTheApplication_isNotFollowed() throws Exception {
        Path secret = Files.writeString(shared.resolve("secret"), "[7]");
        Files.createSymbolicLink(shared.resolve(".aplomb-drill-n1"), secret);

        assertThatThrownBy(() -> logs.append(shared, false, "n1", "[1]"))
                .isInstanceOf(IOException.class);
        assertThatThrownBy(() -> logs.read(shared, false, "n1")).isInstanceOf(IOException.class);
        logs.clear(shared, "n1", false);
        assertThat(secret).hasContent("[7]");
    }

    @Test
    void fifoOrHardLink_isRefusedAtOnce() throws Exception {
        Descriptors.makePipe(shared.resolve(".aplomb-drill-n1").toString(), 0600);
        Files.createLink(
                shared.resolve(".aplomb-drill-n2"), Files.createFile(shared.resolve("other")));

        for (String machine : List.of("n1", "n2")) {
            assertThatThrownBy(() -> logs.append(shared, false, machine, "[1]"))
                    .hasMessageContaining("not a regular file");
            assertThatThrownBy(() -> logs.read(shared, false, machine))
                    .hasMessageContaining("not a regular file");
        }
    }

    @Test
    @SystemTest
    void directoryOfAnApplication_isWrittenAsItsAccount() throws Exception {
        RequiredPrivileges.root();
        Files.setAttribute(shared, "unix:uid", 65_534);

        logs.append(shared, false, "n1", "[1]");
        logs.append(shared, false, "n1", "[2]");

        assertThat(Files.getAttribute(shared.resolve(".aplomb-drill-n1"), "unix:uid"))
                .isEqualTo(65_534);
        assertThat(logs.read(shared, false, "n1")).isEqualTo("[1]\n[2]\n");
    }

    @Test
    void volumeThatIsNotMounted_getsNoWrite_andIsNotTakenForEmpty() {
        assertThatThrownBy(() -> logs.read(shared, true, "n1"))
                .hasMessageContaining("is not mounted");
        assertThatThrownBy(() -> logs.append(shared, true, "n1", "[1]"))
                .hasMessageContaining("is not mounted");
        assertThat(shared).isEmptyDirectory();
    }
}
