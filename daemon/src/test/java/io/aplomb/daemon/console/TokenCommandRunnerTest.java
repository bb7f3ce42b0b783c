package io.aplomb.daemon.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.aplomb.base.command.CommandTable;
import io.aplomb.base.command.UsageException;
import io.aplomb.cluster.pki.HostIdentity;
import io.aplomb.console.access.Role;
import io.aplomb.console.access.TokenStore;
import io.aplomb.console.access.TokenStore.Token;
import io.aplomb.console.audit.AuditEntry;
import io.aplomb.console.audit.AuditLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenCommandRunnerTest {

    @TempDir private Path state;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    private int run(String... arguments) throws UsageException {
        var out = new PrintStream(output, true, StandardCharsets.UTF_8);
        Map<String, String> environment =
                Map.of("APLOMB_STATE", state.toString(), "SUDO_USER", "marie");
        var command =
                new ConsoleCommand(
                        environment,
                        () -> {
                            throw new AssertionError("nothing is served");
                        },
                        out,
                        out);
        return command.run(CommandTable.get("console").parse(List.of(arguments)));
    }

    @Test
    void rotate_printsTheFingerprintOfTheNewCertificate() throws IOException, UsageException {
        Path directory = state.resolve("console");
        String before = HostIdentity.of(directory).fingerprint();

        assertThat(run("rotate")).isZero();

        assertThat(output.toString(StandardCharsets.UTF_8))
                .contains(HostIdentity.of(directory).fingerprint())
                .doesNotContain(before);
    }

    @Test
    void token_addedAndRemoved_isAuditedWithTheUser() throws IOException, UsageException {
        Path directory = state.resolve("console");
        assertThat(run("token", "add", "backup", "--role", "operator")).isZero();
        assertThat(output.toString(StandardCharsets.UTF_8)).startsWith("aplomb_").endsWith("\n");
        assertThat(new TokenStore(directory).tokens())
                .extracting(Token::name, Token::role)
                .containsExactly(tuple("backup", Role.OPERATOR));
        assertThat(run("token", "add", "backup")).isEqualTo(1);
        assertThat(run("token", "remove", "backup")).isZero();
        assertThat(new TokenStore(directory).tokens()).isEmpty();
        assertThat(new AuditLog(directory).newest(10))
                .allMatch(entry -> entry.who().equals("marie") && entry.from().equals("terminal"))
                .extracting(AuditEntry::what, AuditEntry::outcome)
                .map(Object::toString)
                .containsExactly(
                        "(\"token remove backup\", \"done\")",
                        "(\"token add backup --role viewer\", \"not done\")",
                        "(\"token add backup --role operator\", \"done\")");
    }
}
