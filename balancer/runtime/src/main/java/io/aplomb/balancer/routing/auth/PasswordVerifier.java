package io.aplomb.balancer.routing.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.base.hash.Digest;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.commons.codec.digest.Crypt;
import org.apache.commons.codec.digest.Md5Crypt;

/**
 * Verifier for passwords stored as plain text, as crypt(3) hashes with DES, MD5 ({@code $1$}),
 * SHA-256 ({@code $5$}) or SHA-512 ({@code $6$}), or in htpasswd's MD5 variant ({@code $apr1$}).
 *
 * <p>crypt(3) deliberately takes milliseconds per call, and every request carries the password, so
 * successful checks are cached. The cache holds only keyed digests. Thread-safe.
 */
final class PasswordVerifier {

    /**
     * Cache capacity, sized for the users active at one time. A full cache is cleared, which only
     * costs time.
     */
    private static final int MAX_CACHED = 4_096;

    private static final int KEY_BYTES = 32;

    private final Map<String, Boolean> verified = new ConcurrentHashMap<>();
    private final byte[] key = new byte[KEY_BYTES];

    PasswordVerifier() {
        new SecureRandom().nextBytes(key);
    }

    boolean matches(String password, String stored, boolean clear) {
        if (clear) {
            return MessageDigest.isEqual(password.getBytes(UTF_8), stored.getBytes(UTF_8));
        }
        String digest = digest(password, stored);
        if (verified.containsKey(digest)) {
            return true;
        }
        if (!matchesHash(password, stored)) {
            return false;
        }
        if (verified.size() >= MAX_CACHED) {
            verified.clear();
        }
        verified.put(digest, Boolean.TRUE);
        return true;
    }

    private static boolean matchesHash(String password, String stored) {
        try {
            String computed =
                    stored.startsWith("$apr1$")
                            ? Md5Crypt.apr1Crypt(ByteStrings.of(password), stored)
                            : Crypt.crypt(ByteStrings.of(password), stored);
            return computed != null
                    && MessageDigest.isEqual(computed.getBytes(UTF_8), stored.getBytes(UTF_8));
        } catch (IllegalArgumentException e) {
            // crypt(3) does not recognize the stored format, so no password matches.
            return false;
        }
    }

    private String digest(String password, String stored) {
        MessageDigest sha = Digest.SHA_256.create();
        sha.update(key);
        sha.update(stored.getBytes(UTF_8));
        sha.update((byte) 0);
        return HexFormat.of().formatHex(sha.digest(password.getBytes(UTF_8)));
    }
}
