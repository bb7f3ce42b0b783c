package io.aplomb.databases.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.util.List;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.junit.jupiter.api.Test;

class SaltedPasswordsTest {
    private static final String ALGORITHM = "PBKDF2WithHmacSHA256";

    private static SecretKey cached(PBEKeySpec input) throws GeneralSecurityException {
        return SecretKeyFactory.getInstance(ALGORITHM, new SaltedPasswords.Caching())
                .generateSecret(input);
    }

    @Test
    void key_ofEachInput_isTheJdksAndIsDerivedOnce() throws GeneralSecurityException {
        for (PBEKeySpec input :
                List.of(
                        new PBEKeySpec("pencil".toCharArray(), new byte[] {1}, 10, 256),
                        new PBEKeySpec("pencils".toCharArray(), new byte[] {1}, 10, 256),
                        new PBEKeySpec("pencil".toCharArray(), new byte[] {2}, 10, 256),
                        new PBEKeySpec("pencil".toCharArray(), new byte[] {1}, 11, 256),
                        new PBEKeySpec("pencil".toCharArray(), new byte[] {1}, 10, 128))) {
            SecretKey key = cached(input);

            assertThat(key.getEncoded())
                    .isEqualTo(
                            SecretKeyFactory.getInstance(ALGORITHM, "SunJCE")
                                    .generateSecret(input)
                                    .getEncoded());
            assertThat(cached(input)).isSameAs(key);
        }
    }
}
