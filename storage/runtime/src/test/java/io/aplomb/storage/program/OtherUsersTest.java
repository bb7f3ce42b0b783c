package io.aplomb.storage.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.linux.RunningProcess;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that another user's directories and processes are not taken for root's. */
@SystemTest
class OtherUsersTest {
    private static final int NOBODY = 65_534;

    @TempDir private Path top;

    @BeforeEach
    void requireRoot() {
        RequiredPrivileges.root();
    }

    private Path directory(String name, int owner, int mode) throws IOException {
        Path made = Files.setAttribute(Files.createDirectory(top.resolve(name)), "unix:uid", owner);
        return Files.setAttribute(made, "unix:mode", mode);
    }

    @Test
    void path_isFixedUnlessAnotherUserCanReplaceIt() throws IOException {
        Path home = directory("home", NOBODY, 0755);
        Path sticky = directory("sticky", 0, 01777);
        assertThat(FixedPath.obstacle(home)).isEmpty();
        assertThat(FixedPath.obstacle(top.resolve("absent/absent"))).isEmpty();
        assertThat(FixedPath.obstacle(directory("sticky/root", 0, 0755))).isEmpty();

        assertThat(FixedPath.obstacle(directory("home/root", 0, 0755))).isPresent();
        assertThat(FixedPath.obstacle(directory("group", 0, 0775).resolve("absent"))).isPresent();
        assertThat(FixedPath.obstacle(sticky.resolve("absent"))).isPresent();
        assertThat(FixedPath.obstacle(directory("sticky/nobody", NOBODY, 0755))).isPresent();
    }

    @Test
    void process_ofAnotherUser_isIgnored() throws Exception {
        Process own = new ProcessBuilder("cat").start();
        Process foreign = new ProcessBuilder("setpriv", "--reuid=" + NOBODY, "cat").start();
        try {
            for (Process each : new Process[] {own, foreign}) {
                each.getOutputStream().write(1);
                each.getOutputStream().flush();
                assertThat(each.getInputStream().read()).isEqualTo(1);
            }
            assertThat(Program.processes("cat"))
                    .extracting(RunningProcess::pid)
                    .contains((int) own.pid())
                    .doesNotContain((int) foreign.pid());
        } finally {
            own.destroy();
            foreign.destroy();
        }
    }
}
