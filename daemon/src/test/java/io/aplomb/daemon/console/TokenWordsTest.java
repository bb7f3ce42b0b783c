package io.aplomb.daemon.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.aplomb.console.access.Role;
import io.aplomb.console.access.TokenStore;
import io.aplomb.console.access.TokenStore.Token;
import io.aplomb.console.audit.AuditLog;
import io.aplomb.console.audit.Deed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class TokenWordsTest {

    @TempDir private Path state;
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    private int run(String... words) {
        var out = new PrintStream(said, true, StandardCharsets.UTF_8);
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
        CommandLine line = new CommandLine(ConsoleCommand.spec());
        line.setCaseInsensitiveEnumValuesAllowed(true); // As the main program configures it.
        return command.run(line.parseArgs(words));
    }

    @Test
    void token_isMadeAndRemovedByAPersonWhoIsNoted() throws IOException {
        Path folder = state.resolve("console");
        assertThat(run("token", "add", "backup", "--role", "operator")).isZero();
        assertThat(said.toString(StandardCharsets.UTF_8)).startsWith("aplomb_").endsWith("\n");
        assertThat(new TokenStore(folder).tokens())
                .extracting(Token::name, Token::role)
                .containsExactly(tuple("backup", Role.OPERATOR));
        assertThat(run("token", "add", "backup")).isEqualTo(1);
        assertThat(run("token", "remove", "backup")).isZero();
        assertThat(new TokenStore(folder).tokens()).isEmpty();
        assertThat(new AuditLog(folder).newest(10))
                .allMatch(deed -> deed.who().equals("marie") && deed.from().equals("terminal"))
                .extracting(Deed::what, Deed::outcome)
                .map(Object::toString)
                .containsExactly(
                        "(\"token remove backup\", \"done\")",
                        "(\"token add backup --role viewer\", \"not done\")",
                        "(\"token add backup --role operator\", \"done\")");
    }
}
