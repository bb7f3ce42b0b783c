package io.aplomb.daemon.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.aplomb.console.access.Credential;
import io.aplomb.console.access.Role;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuthorizedKeysTest {
    private static final Credential KEY =
            Credential.ofKey("amelie", Role.VIEWER, 1, "ssh-ed25519 BBBB");

    @TempDir private Path directory;

    @Test
    void update_keepsTheOtherLines_andFollowsALink() throws IOException {
        String own = "# caf\u00e9\r\n\nssh-ed25519 AAAA admin";
        Path real = Files.writeString(directory.resolve("real"), own, StandardCharsets.ISO_8859_1);
        AuthorizedKeys keys =
                new AuthorizedKeys(
                        Files.createSymbolicLink(directory.resolve("keys"), real), false);

        keys.update(List.of(KEY));
        assertThat(Files.readString(real, StandardCharsets.ISO_8859_1))
                .isEqualTo(
                        own
                                + "\nrestrict,command=\"aplomb ssh-key serve "
                                + KEY.hash()
                                + "\" ssh-ed25519 BBBB\n");
        assertThat(keys.admitsOtherwise("ssh-ed25519 AAAA")).isTrue();
        assertThat(keys.admitsOtherwise("ssh-ed25519 BBBB")).isFalse();

        keys.update(List.of());
        assertThat(Files.readString(real, StandardCharsets.ISO_8859_1)).isEqualTo(own + "\n");
    }

    @Test
    void update_keepsALinkWhoseTargetIsAbsent() throws IOException {
        Path link =
                Files.createSymbolicLink(directory.resolve("keys"), directory.resolve("disk/keys"));

        assertThatIOException()
                .isThrownBy(() -> new AuthorizedKeys(link, false).update(List.of(KEY)))
                .withMessageContaining("symbolic link");
        assertThat(link).isSymbolicLink();
    }

    @Test
    void update_withoutKeys_createsNothing() throws IOException {
        new AuthorizedKeys(directory.resolve(".ssh/keys"), false).update(List.of());

        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void settingsOfSshd_thatExcludeTheKeys_areNamed() {
        String usual =
                "permitrootlogin without-password\nauthorizedkeysfile .ssh/authorized_keys .ssh/authorized_keys2\n";

        assertThat(AuthorizedKeys.obstacleIn(usual)).isEmpty();
        assertThat(AuthorizedKeys.obstacleIn("permitrootlogin no\n").orElseThrow())
                .contains("forced-commands-only");
        assertThat(AuthorizedKeys.obstacleIn("authorizedkeysfile /etc/keys/%u\n").orElseThrow())
                .contains("AuthorizedKeysFile");
    }
}
