package io.aplomb.databases.session;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.text.Normalizer;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The derivation of SCRAM's keys from a password (RFC 5802, section 3). It takes milliseconds of an
 * event loop, so the results are kept. Thread-safe.
 */
final class PasswordKeys {

    /** Far more than the users of a platform. Wrong passwords count too. */
    private static final int MAX_ENTRIES = 1_000;

    /** The server is not yet verified, so it may ask for at most 99,999 iterations. */
    private static final Pattern CHALLENGE =
            Pattern.compile("r=[^,]+,s=([^,]{1,200}),i=([1-9][0-9]{0,4})");

    /** The characters that SASLprep removes (RFC 3454, table B.1). */
    private static final String IGNORED =
            "[\\xad\\u034f\\u1806\\u180b-\\u180d\\u200c\\u200d\\u2060\\ufe00-\\ufe0f\\ufeff]";

    /** The usual reasons for which SASLprep fails: controls, invalid UTF-8 and emoji. */
    private static final Pattern PROHIBITED =
            Pattern.compile("[\\p{C}\\u2028\\u2029\\ufffd\\x{1f000}-\\x{1ffff}]");

    /** The keys, by a hash of the password, the salt and the iteration count. */
    private final Map<String, byte[]> known = new ConcurrentHashMap<>();

    /**
     * Returns ClientKey followed by ServerKey, in a new array.
     *
     * @param password not empty, with one character for each byte
     * @throws ProtocolViolation if the server's first message is invalid
     */
    byte[] of(String password, String serverFirst) {
        Matcher challenge = CHALLENGE.matcher(serverFirst);
        if (!challenge.matches()) {
            throw new ProtocolViolation("the server's SCRAM challenge is invalid");
        }
        byte[] raw = password.getBytes(StandardCharsets.ISO_8859_1);
        try {
            String id =
                    HexFormat.of()
                            .formatHex(Scram.hmac(raw, serverFirst.substring(challenge.start(1))));
            byte[] keys = known.get(id);
            if (keys == null) {
                keys =
                        derive(
                                normalized(raw),
                                salt(challenge.group(1)),
                                Integer.parseInt(challenge.group(2)));
                if (known.size() >= MAX_ENTRIES) {
                    known.clear();
                }
                known.put(id, keys);
            }
            return keys.clone();
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("every JDK has SHA-256", missing);
        }
    }

    private static byte[] salt(String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException _) {
            throw new ProtocolViolation("the server's SCRAM salt is invalid");
        }
    }

    /** As in PostgreSQL, a password that SASLprep (RFC 4013) refuses is used as it is. */
    private static byte[] normalized(byte[] raw) {
        String mapped =
                new String(raw, StandardCharsets.UTF_8)
                        .replaceAll("[\\p{Zs}\\u200b]", " ")
                        .replaceAll(IGNORED, "");
        return mapped.isEmpty() || PROHIBITED.matcher(mapped).find()
                ? raw
                : Normalizer.normalize(mapped, Normalizer.Form.NFKC)
                        .getBytes(StandardCharsets.UTF_8);
    }

    /** The JDK's PBKDF2 takes only passwords that are valid Unicode. */
    private static byte[] derive(byte[] password, byte[] salt, int iterations)
            throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(password, "HmacSHA256"));
        byte[] block = ByteBuffer.allocate(salt.length + Integer.BYTES).put(salt).putInt(1).array();
        byte[] salted = new byte[mac.getMacLength()];
        for (int round = 0; round < iterations; round++) {
            block = mac.doFinal(block);
            for (int i = 0; i < salted.length; i++) {
                salted[i] ^= block[i];
            }
        }
        return ByteBuffer.allocate(2 * salted.length)
                .put(Scram.hmac(salted, "Client Key"))
                .put(Scram.hmac(salted, "Server Key"))
                .array();
    }
}
