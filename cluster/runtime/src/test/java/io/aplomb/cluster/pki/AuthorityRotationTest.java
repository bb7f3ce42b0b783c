package io.aplomb.cluster.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.cluster.pki.AuthorityRotation.Step;
import io.aplomb.testkit.SlowTest;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that two members trust each other after every step, however a rotation is interrupted. */
class AuthorityRotationTest {
    private static final Instant NOW = Instant.now();
    private static final int STEPS = 6;

    @TempDir private Path one;
    @TempDir private Path two;

    @BeforeEach
    void setUp() throws Exception {
        ClusterAuthority first = ClusterAuthority.create("test", NOW);
        for (Path state : List.of(one, two)) {
            first.identity(subject(), List.of(), NOW).save(state);
            first.save(state);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    @SlowTest
    void rotation_interruptedAndRepeated_locksOutOnlyTheOldAuthority(int done) throws Exception {
        ClusterAuthority old = ClusterAuthority.load(one).orElseThrow();
        perform(successor(one), 0, done);

        perform(successor(one), 0, STEPS);

        for (Path state : List.of(one, two)) {
            assertThat(new AuthorityRotation(state).export()).isEmpty();
            assertThatThrownBy(() -> check(state, old.identity(subject(), List.of(), NOW)))
                    .isInstanceOf(CertificateException.class);
        }
    }

    /** The new member takes the place of the first one, while the second one stays. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    @SlowTest
    void member_admittedAfterAnInterruption_isTrusted_andTakesPartInTheNextRotation(
            int done, @TempDir Path admitted) throws Exception {
        perform(successor(one), 0, done);
        ClusterAuthority signer = ClusterAuthority.load(two).orElseThrow();
        signer.identity(subject(), List.of(), NOW).save(admitted);
        signer.save(admitted);

        new AuthorityRotation(admitted).adopt(new AuthorityRotation(two).export());

        for (Path member : List.of(one, two)) {
            check(member, ClusterIdentity.load(admitted).orElseThrow());
            check(admitted, ClusterIdentity.load(member).orElseThrow());
        }
        one = admitted;
        perform(successor(two), 0, STEPS);
        assertThat(new AuthorityRotation(admitted).export()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    @SlowTest
    void olderRotation_thatContinuesAfterANewerOne_isRefused(int done) throws Exception {
        ClusterAuthority older = successor(one);
        perform(older, 0, done);
        perform(successor(one), 0, STEPS);

        assertThatThrownBy(() -> perform(older, done, STEPS)).hasMessageContaining("overtaken");
    }

    @Test
    void secret_isReadable_untilItsAuthorityIsRetired_andOnlyUnderItsName() throws Exception {
        String ciphertext = SecretCipher.load(one).encrypt("db", "s3cret");
        ClusterAuthority next = successor(one);
        perform(next, 0, 3);

        assertThat(ciphertext).doesNotContain("s3cret");
        assertThat(SecretCipher.load(one).decrypt("db", ciphertext)).isEqualTo("s3cret");
        assertThat(SecretCipher.load(two).decrypt("db", SecretCipher.load(one).encrypt("db", "x")))
                .isEqualTo("x");
        assertThatThrownBy(() -> SecretCipher.load(one).decrypt("other", ciphertext))
                .isInstanceOf(IOException.class);
        perform(next, 3, STEPS);
        assertThatThrownBy(() -> SecretCipher.load(one).decrypt("db", ciphertext))
                .isInstanceOf(IOException.class);
    }

    private void perform(ClusterAuthority next, int from, int to) throws Exception {
        for (int i = from; i < to; i++) {
            new AuthorityRotation(i % 2 == 0 ? one : two)
                    .perform(Step.values()[i / 2], next, List.of(), NOW);
            check(one, ClusterIdentity.load(two).orElseThrow());
            check(two, ClusterIdentity.load(one).orElseThrow());
        }
    }

    private static void check(Path state, ClusterIdentity peer) throws Exception {
        ClusterIdentity own = ClusterIdentity.load(state).orElseThrow();
        ClusterTls.trustManager(own, _ -> true, InstantSource.fixed(NOW))
                .checkClientTrusted(new X509Certificate[] {peer.certificate()}, "EC");
    }

    private static ClusterAuthority successor(Path state) throws Exception {
        return new AuthorityRotation(state).successor("test", NOW);
    }

    private static NodeSubject subject() {
        return new NodeSubject("test", "n", UUID.randomUUID());
    }
}
