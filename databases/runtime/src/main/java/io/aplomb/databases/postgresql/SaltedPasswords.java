package io.aplomb.databases.postgresql;

import java.nio.CharBuffer;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.security.NoSuchProviderException;
import java.security.Provider;
import java.security.Security;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.KeySpec;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.SecretKeyFactorySpi;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The cache of the keys that SCRAM derives from passwords, which RFC 5802, section 5.1, allows a
 * client to keep. The daemon logs in as an application every few seconds, and the derivation is
 * half of the cost. The driver offers no such cache, so this is a provider of the algorithm.
 *
 * <p>Its speed reveals whether a password is known, so a process that verifies the passwords of
 * others with PBKDF2 must not install it. Thread-safe.
 */
public final class SaltedPasswords extends SecretKeyFactorySpi {
    private static final String ALGORITHM = "PBKDF2WithHmacSHA256";

    /** More than the databases of a platform. A full cache is emptied. */
    private static final int MAX_KEYS = 256;

    private static final Map<Input, SecretKey> KEYS = new ConcurrentHashMap<>();

    private final SecretKeyFactory original;

    private record Input(CharBuffer password, String salt, int iterations, int keyBits) {}

    private SaltedPasswords(SecretKeyFactory original) {
        this.original = original;
    }

    /** Makes it the first choice of this process. */
    public static void install() {
        Security.insertProviderAt(new Caching(), 1);
    }

    static final class Caching extends Provider {
        private static final long serialVersionUID = 1;

        Caching() {
            super("AplombScram", "1", "PBKDF2 with a cache");
            String name = SaltedPasswords.class.getName();
            putService(
                    new Service(this, "SecretKeyFactory", ALGORITHM, name, null, null) {
                        @Override
                        public Object newInstance(@Nullable Object unused)
                                throws NoSuchAlgorithmException {
                            try {
                                return new SaltedPasswords(
                                        SecretKeyFactory.getInstance(ALGORITHM, "SunJCE"));
                            } catch (NoSuchProviderException absent) {
                                throw new NoSuchAlgorithmException(absent);
                            }
                        }
                    });
        }
    }

    @Override
    protected SecretKey engineGenerateSecret(KeySpec request) throws InvalidKeySpecException {
        if (!(request instanceof PBEKeySpec spec) || spec.getSalt() == null) {
            return original.generateSecret(request);
        }
        Input input =
                new Input(
                        CharBuffer.wrap(spec.getPassword()),
                        HexFormat.of().formatHex(spec.getSalt()),
                        spec.getIterationCount(),
                        spec.getKeyLength());
        SecretKey key = KEYS.get(input);
        if (key == null) {
            key = new SecretKeySpec(original.generateSecret(spec).getEncoded(), ALGORITHM);
            if (KEYS.size() >= MAX_KEYS) {
                KEYS.clear();
            }
            KEYS.put(input, key);
        }
        return key;
    }

    @Override
    protected KeySpec engineGetKeySpec(SecretKey key, Class<?> type)
            throws InvalidKeySpecException {
        return original.getKeySpec(key, type);
    }

    @Override
    protected SecretKey engineTranslateKey(SecretKey key) throws InvalidKeyException {
        return original.translateKey(key);
    }
}
