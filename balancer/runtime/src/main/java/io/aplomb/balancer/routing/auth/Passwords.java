package io.aplomb.balancer.routing.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aplomb.balancer.expr.value.Octets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.commons.codec.digest.Crypt;
import org.apache.commons.codec.digest.Md5Crypt;

/** Verifier for passwords stored as plain text, as crypt(3) hashes with DES, MD5 ({@code $1$}), SHA-256 ({@code $5$}) or SHA-512 ({@code $6$}), or in htpasswd's MD5 variant ({@code $apr1$}). <p>crypt(3) deliberately takes milliseconds per call, and every request carries the password, so successful checks are cached. The cache holds only keyed digests. Thread-safe. */
final class Passwords {

    /** Cache capacity, sized for the users active at one time. A full cache is cleared, which only costs time. */
    private static final int MAX_REMEMBERED = 4_096;

    private static final int KEY_BYTES = 32;

    private final Map<String, Boolean> good = new ConcurrentHashMap<>();
    private final byte[] key = new byte[KEY_BYTES];

    Passwords() {
        new SecureRandom().nextBytes(key);
    }

    boolean matches(String given, String stored, boolean clear) {
        if (clear) {
            return MessageDigest.isEqual(given.getBytes(UTF_8), stored.getBytes(UTF_8));
        }
        String digest = digest(given, stored);
        if (good.containsKey(digest)) {
            return true;
        }
        if (!crypted(given, stored)) {
            return false;
        }
        if (good.size() >= MAX_REMEMBERED) {
            good.clear();
        }
        good.put(digest, Boolean.TRUE);
        return true;
    }

    private static boolean crypted(String given, String stored) {
        try {
            String made =
                    stored.startsWith("$apr1$")
                            ? Md5Crypt.apr1Crypt(Octets.of(given), stored)
                            : Crypt.crypt(Octets.of(given), stored);
            return made != null
                    && MessageDigest.isEqual(made.getBytes(UTF_8), stored.getBytes(UTF_8));
        } catch (IllegalArgumentException e) {
            // crypt(3) does not recognize the stored format, so no password matches.
            return false;
        }
    }

    private String digest(String given, String stored) {
        try {
            MessageDigest sha = MessageDigest.getInstance("SHA-256");
            sha.update(key);
            sha.update(stored.getBytes(UTF_8));
            sha.update((byte) 0);
            return HexFormat.of().formatHex(sha.digest(given.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM supports SHA-256", e);
        }
    }
}
