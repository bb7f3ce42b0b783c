package io.aplomb.platform.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.console.access.Credential;
import io.aplomb.console.access.Role;
import io.aplomb.console.access.SharedCredentials;
import io.aplomb.console.access.TokenStore;
import io.aplomb.console.audit.AuditLog;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.platform.remote.Ssh;
import io.aplomb.testkit.Executables;
import io.aplomb.testkit.Polling;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the forced command, with a script in place of Aplomb. {@code tests/soak/colleagues} uses
 * sshd.
 */
class KeyLoginTest {
    private static final Credential OPERATOR =
            Credential.ofKey("Amélie Dupont", Role.OPERATOR, 1, "ssh-ed25519 AAAA");

    @TempDir private Path state;
    private TokenStore tokens;
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

    @BeforeEach
    void admitTheKey() throws IOException {
        Files.createFile(new StateDirectory(state).socket());
        Files.createFile(new StateDirectory(state).membership());
        tokens = new TokenStore(state.resolve("console"));
        tokens.copy(SharedCredentials.NONE.with(OPERATOR));
        Executables.make(
                Files.writeString(
                        state.resolve("aplomb"),
                        "#!/bin/sh\nprintf '[%s]' \"$@\" >\"$0.line\"; [ \"$2\" != logs ] || exec sleep 300\n"));
    }

    private int run(String command) throws IOException, InterruptedException {
        Map<String, String> environment =
                Map.of(
                        "APLOMB_STATE",
                        state.toString(),
                        "SSH_ORIGINAL_COMMAND",
                        command,
                        "SSH_CONNECTION",
                        "192.0.2.2 1 192.0.2.11 22");
        return new KeyLogin(
                        environment,
                        state.resolve("aplomb").toString(),
                        new PrintStream(errors, true, StandardCharsets.UTF_8))
                .run(OPERATOR.hash());
    }

    @Test
    void changesAndRefusals_areAudited_andOnlyThePermittedRuns() throws Exception {
        assertThat(run("aplomb app restart web")).isZero();
        assertThat(run("aplomb app run web -- id")).isEqualTo(Ssh.RESTRICTED);
        assertThat(run("")).isEqualTo(Ssh.RESTRICTED);

        assertThat(state.resolve("aplomb.line")).hasContent("[app][restart][web]");
        assertThat(errors.toString(StandardCharsets.UTF_8))
                .contains("gives no shell", "app rollback");
        assertThat(new AuditLog(state.resolve("console")).newest(10))
                .map(entry ->
                        String.join("|", entry.who(), entry.from(), entry.what(), entry.outcome()))
                .containsExactlyInAnyOrder(
                        "Amélie Dupont|192.0.2.2|ssh app run web -- id|refused",
                        "Amélie Dupont|192.0.2.2|ssh app restart web|done");
    }

    @Test
    void console_getsTheCredentialOfTheKey() throws Exception {
        assertThat(run("aplomb console --stdio")).isZero();

        assertThat(state.resolve("aplomb.line"))
                .hasContent("[console][--stdio][--credential=" + OPERATOR.hash() + "]");
        assertThatThrownBy(() -> run("console")).hasMessageContaining("on your own computer");
    }

    @Test
    void removal_endsARunningCommand_andRefusesTheNext() throws Exception {
        FutureTask<Integer> follow = new FutureTask<>(() -> run("app logs web --follow"));
        Thread.startVirtualThread(follow);
        Polling.await(
                "the command",
                () -> Files.exists(state.resolve("aplomb.line")),
                () -> errors.toString(StandardCharsets.UTF_8));

        tokens.copy(SharedCredentials.NONE);

        assertThatThrownBy(follow::get).hasRootCauseMessage("this key has been removed");
        assertThatThrownBy(() -> run("status")).hasMessage("this key has been removed");
    }

    @Test
    void machineWithoutItsDaemon_admitsNobody() throws IOException {
        Files.delete(new StateDirectory(state).socket());

        assertThatThrownBy(() -> run("status")).hasMessageContaining("not running");
    }
}
