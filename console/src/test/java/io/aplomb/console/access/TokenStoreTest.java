package io.aplomb.console.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenStoreTest {

    @TempDir private Path temporary;

    @Test
    void firstToken_isReadableOnlyByOwner() throws IOException {
        Path directory = temporary.resolve("console");
        TokenStore tokens = new TokenStore(directory);
        Path file = tokens.createInitialToken().orElseThrow();
        String text = Files.readString(file).strip();
        assertThat(tokens.holder(text)).contains(new Caller("admin", Role.ADMIN));
        assertThat(tokens.createInitialToken()).isEmpty();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)))
                .isEqualTo("rwx------");
        for (String name : new String[] {"admin-token", "tokens.json"}) {
            Path secret = directory.resolve(name);
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(secret)))
                    .as(name)
                    .isEqualTo("rw-------");
        }
        assertThat(Files.readString(directory.resolve("tokens.json"))).doesNotContain(text);
    }

    /** The command line changes tokens while the console is running. */
    @Test
    void changeByAnotherProcess_takesEffectAtOnce() throws IOException {
        TokenStore console = new TokenStore(temporary);
        TokenStore commandLine = new TokenStore(temporary);
        String text = commandLine.add("marie", Role.OPERATOR).orElseThrow();
        assertThat(console.holder(text)).contains(new Caller("marie", Role.OPERATOR));
        assertThat(console.add("marie", Role.ADMIN)).isEmpty();
        assertThat(commandLine.remove("marie")).isTrue();
        assertThat(console.holder(text)).isEmpty();
    }
}
