package io.aplomb.platform.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SecretSearchTest {
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();

    private SecretSearch write(Map<String, String> secrets) throws IOException {
        SecretSearch search = new SecretSearch(written, secrets);
        search.write("yes, the key is sk_sk_li".getBytes(UTF_8));
        search.write("ve_é1.".getBytes(UTF_8));
        return search;
    }

    @Test
    void secretAcrossTwoWrites_isFound_unlessItIsShort() throws IOException {
        Map<String, String> secrets =
                Map.of("bank", "sk_live_é1\n", "mail", "sk_live_é2", "flag", "yes");

        assertThat(write(secrets).found()).containsExactly("bank");
        assertThat(written.toString(UTF_8)).isEqualTo("yes, the key is sk_sk_live_é1.");
    }

    @Test
    void noSecrets_findsNothing() throws IOException {
        assertThat(write(Map.of()).found()).isEmpty();
    }
}
