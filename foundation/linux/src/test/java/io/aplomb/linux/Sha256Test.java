package io.aplomb.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.security.MessageDigest;
import java.util.Random;
import org.junit.jupiter.api.Test;

class Sha256Test {
    @Test
    void digest_ofAnyPartsOfAnArray_isThatOfTheJdk() throws Exception {
        assumeTrue(AesGcm.load().isPresent(), "OpenSSL 3 is not installed");
        MessageDigest own = Sha256.create().orElseThrow();
        MessageDigest jdk = MessageDigest.getInstance("SHA-256");
        byte[] bytes = new byte[200_000];
        new Random(1).nextBytes(bytes);

        for (int length : new int[] {0, 1, 55, 56, 64, 65_536, 65_537, 199_000}) {
            for (MessageDigest each : new MessageDigest[] {own, jdk}) {
                each.update(bytes, 3, length);
                each.update(bytes[length]);
                each.update(bytes, length, 7);
            }
            assertThat(own.digest()).isEqualTo(jdk.digest());
        }
        assertThat(own.digest()).isEqualTo(jdk.digest());
    }
}
