package io.aplomb.vip.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.SourcePosition;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.SystemTest;
import io.aplomb.vip.model.Script;
import io.aplomb.vip.model.ScriptUser;
import io.aplomb.vip.node.ScriptRunner.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that run as root. The results were compared manually with keepalived 2.2.7 -t. */
@SystemTest
class ScriptPolicyTest {

    private static final ScriptUser ROOT = new ScriptUser("root", null);
    private static final ScriptUser NOBODY = new ScriptUser("nobody", null);
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(60);

    @TempDir private Path directory;
    private Path program = Path.of("");

    @BeforeEach
    void make() throws Exception {
        RequiredPrivileges.root();
        directory = directory.toRealPath();
        program =
                Files.writeString(directory.resolve("check.sh"), "#!/bin/sh\nexit \"$(id -u)\"\n");
        permit(directory, "rwxr-xr-x");
        permit(program, "rwxr-xr-x");
    }

    @Test
    void scriptOfRoot_thatOnlyRootCanChange_runs() {
        assertThat(rejectionReason(program, ROOT)).isEmpty();
        assertThat(new ScriptPolicy(ROOT, true).rejectionReason(script("true", null))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"rwxr-xrwx, 0, 0", "rwxrwxr-x, 0, 12345", "r-xr-xr-x, 12345, 0"})
    void scriptOfRoot_thatOthersCanChange_isRefused(String mode, String owner, String group)
            throws Exception {
        permit(program, mode);
        own(program, owner, group);
        assertThat(rejectionReason(program, ROOT))
                .contains("users other than root can modify " + program);
        assertThat(rejectionReason(program, NOBODY)).isEmpty();
        assertThat(new ScriptPolicy(ROOT, false).rejectionReason(script(program, null))).isEmpty();
        Path link = Files.createSymbolicLink(directory.resolve("link"), program);
        assertThat(rejectionReason(link, ROOT)).contains("can modify " + program);
    }

    @Test
    void scriptOfRoot_inADirectoryOfOthers_isRefused() throws Exception {
        permit(directory, "rwxrwxrwx");
        assertThat(rejectionReason(program, ROOT)).endsWith("can modify " + directory);
    }

    @Test
    void script_thatIsNotThere_orOfNobody_isRefused() {
        assertThat(rejectionReason(directory.resolve("none"), ROOT))
                .endsWith("none does not exist");
        assertThat(new ScriptPolicy(ROOT, false).rejectionReason(script("no-such-program", null)))
                .hasValue("no-such-program does not exist");
        assertThat(rejectionReason(program, new ScriptUser("no one", null)))
                .isEqualTo("there is no user no one");
        assertThat(rejectionReason(program, new ScriptUser("nobody", "no group")))
                .isEqualTo("there is no group no group");
    }

    /** The user's primary group has a different name on many machines. */
    @Test
    void script_runsAsItsUser() throws Exception {
        String id = "[ $(id -un) = nobody ] && [ $(id -g) = $(id -g nobody) ]";
        Script script = new Script(List.of("/bin/sh", "-c", id), NOBODY, position());
        assertThat(new ScriptRunner(ROOT, true).run(script, LIMIT_NS))
                .isEqualTo(new Outcome.Exited(0));
    }

    @Test
    void script_thatIsRefused_isNotStarted() throws Exception {
        permit(program, "rwxrwxrwx");
        assertThat(new ScriptRunner(ROOT, true).run(script(program, null), LIMIT_NS))
                .isInstanceOf(Outcome.NotStarted.class);
        assertThat(new ScriptRunner(ROOT, false).run(script(program, null), LIMIT_NS))
                .isEqualTo(new Outcome.Exited(0));
    }

    private static String rejectionReason(Path program, ScriptUser user) {
        return new ScriptPolicy(null, true).rejectionReason(script(program, user)).orElse("");
    }

    private static Script script(Object program, @Nullable ScriptUser user) {
        return new Script(List.of(program.toString()), user, position());
    }

    private static SourcePosition position() {
        return new SourcePosition("test.conf", 1, 1);
    }

    private static void permit(Path path, String mode) throws Exception {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
    }

    private static void own(Path path, String owner, String group) throws Exception {
        assertThat(
                        new ProcessBuilder("chown", owner + ":" + group, path.toString())
                                .start()
                                .waitFor())
                .isZero();
    }
}
