package io.aplomb.platform.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PublicKeyTest {
    private static final String KEY =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIN+cABf/4pE63vzel9ATuEUw9q47yJ5KGxStNUYCsdbd";

    @Test
    void fileFromWindows_givesTheKeyWithoutItsComment_andTheFingerprintOfSshKeygen()
            throws IOException {
        PublicKey key = PublicKey.parse("a.pub", "\uFEFF" + KEY + " Amélie's laptop\r\n\r\n");

        assertThat(key.text()).isEqualTo(KEY);
        assertThat(key.fingerprint())
                .isEqualTo("SHA256:z0zRvhue8IXxe5wMkI8Ek6NJnwFUUs/6/RHB1J3hZnc");
    }

    @Test
    void anythingButOneWholeKey_isRefusedWithItsPosition() {
        Map.of(
                        "pty " + KEY,
                        "a.pub:1:1: expected a public key",
                        KEY + "\n" + KEY,
                        "a.pub:2:1: expected only one key",
                        KEY.substring(0, KEY.length() - 4),
                        "a.pub:1:13: the key is incomplete",
                        KEY + "\",pty",
                        "a.pub:1:13: the key is incomplete",
                        KEY.replace("ssh-ed25519", "ssh-rsa"),
                        "a.pub:1:9: the key is incomplete",
                        "-----BEGIN OPENSSH PRIVATE KEY-----",
                        "a.pub is a private key",
                        "\n",
                        "a.pub has no key")
                .forEach((text, error) ->
                        assertThatThrownBy(() -> PublicKey.parse("a.pub", text))
                                .hasMessageStartingWith(error));
    }
}
