package io.aplomb.console.access;

import io.aplomb.base.hash.Digest;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;

/**
 * Generates random 256-bit tokens. Storing an unsalted SHA-256 of one is safe: unlike a password,
 * it has too much entropy for a brute-force search.
 */
final class Secret {

    private static final int SIZE_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    private Secret() {}

    /** Returns a new secret that is safe to use in cookies and headers. */
    static String generate() {
        byte[] bytes = new byte[SIZE_BYTES];
        RANDOM.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Returns the hexadecimal SHA-256 hash, which is stored instead of the secret. */
    static String hash(String secret) {
        return Digest.SHA_256.hex(secret);
    }

    /** Compares two hashes in constant time. */
    static boolean constantTimeEquals(String hash, String other) {
        return MessageDigest.isEqual(
                hash.getBytes(StandardCharsets.US_ASCII),
                other.getBytes(StandardCharsets.US_ASCII));
    }
}
