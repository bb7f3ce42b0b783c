package io.aplomb.console.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedCredentialsTest {
    /** As release 1.0.0-rc3 has written it. */
    private static final String RC3_FILE =
            """
            [
              {
                "name": "admin",
                "role": "ADMIN",
                "madeMs": 1790000000000,
                "hash": "%s"
              }
            ]
            """;

    @TempDir private Path directory;

    private TokenStore ofRc3(String machine) throws IOException {
        Path own = Files.createDirectory(directory.resolve(machine));
        Files.writeString(
                own.resolve("tokens.json"), RC3_FILE.formatted(Secret.hash("aplomb_" + machine)));
        return new TokenStore(own);
    }

    @Test
    void tokensOfRc3_workThroughout_andThenOnEveryMachine() throws IOException {
        TokenStore first = ofRc3("n1");
        TokenStore second = ofRc3("n2");

        SharedCredentials cluster = SharedCredentials.NONE.adopting(first.all(), "n1");
        second.copy(cluster);
        assertThat(second.holder("aplomb_n1")).isPresent();
        assertThat(second.holder("aplomb_n2")).isPresent();

        first.copy(cluster.adopting(second.all(), "n2"));
        assertThat(first.holder("aplomb_n1")).contains(new Caller("admin", Role.ADMIN));
        assertThat(first.holder("aplomb_n2")).contains(new Caller("admin@n2", Role.ADMIN));
    }

    @Test
    void revocation_holdsOnAMachineThatFailedRightAfterTheAdoption() throws IOException {
        TokenStore machine = ofRc3("n1");
        SharedCredentials revoked =
                SharedCredentials.NONE.adopting(machine.all(), "n1").without("admin");

        assertThat(revoked.adopting(machine.all(), "n1")).isEqualTo(revoked);
        machine.copy(revoked);
        assertThat(machine.holder("aplomb_n1")).isEmpty();
    }

    @Test
    void tokensOfAFormerCluster_areNotAdopted() throws IOException {
        TokenStore machine = ofRc3("n1");
        machine.copy(SharedCredentials.NONE.adopting(machine.all(), "n1"));

        assertThat(SharedCredentials.NONE.adopting(machine.all(), "n1").all()).isEmpty();
    }

    @Test
    void key_hasOneRole_andIsNoToken() throws IOException {
        Credential key = Credential.ofKey("amelie", Role.VIEWER, 1, "ssh-ed25519 AAAA");
        SharedCredentials cluster = SharedCredentials.NONE.with(key);
        TokenStore machine = new TokenStore(directory);
        machine.copy(cluster);

        assertThatThrownBy(() ->
                        cluster.with(
                                Credential.ofKey("other", Role.OPERATOR, 2, "ssh-ed25519 AAAA")))
                .hasMessageContaining("amelie");
        assertThat(machine.holderOfHash(key.hash())).isPresent();
        assertThat(machine.holder(key.hash())).isEmpty();
        assertThat(machine.holder("ssh-ed25519 AAAA")).isEmpty();
    }

    @Test
    void name_canBeThatOfAPerson() {
        assertThat(List.of("Amélie Dupont", "O'Neil", "ci@example.org"))
                .allMatch(Credential::isValidName);
        assertThat(List.of("", " a", "a ", "a/b", "a\nb", "-a", "a".repeat(65)))
                .noneMatch(Credential::isValidName);
    }
}
