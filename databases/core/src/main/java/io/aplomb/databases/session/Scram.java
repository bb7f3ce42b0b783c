package io.aplomb.databases.session;

import io.aplomb.api.relay.RelayEffects;
import io.aplomb.databases.session.Codes.Frontend;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The client's side of one SCRAM-SHA-256 exchange, from keys instead of a password (RFC 5802,
 * section 3, and RFC 7677). Not thread-safe.
 */
final class Scram {
    static final String MECHANISM = "SCRAM-SHA-256";
    static final String BOUND_MECHANISM = MECHANISM + "-PLUS";

    /** The codes of PostgreSQL's Authentication messages. */
    static final int OK = 0;

    static final int PASSWORD = 3;
    static final int START = 10;
    static final int CONTINUE = 11;
    static final int FINAL = 12;

    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 18;

    private final RelayEffects effects;
    private final boolean bound;
    private final String nonce;
    private byte @Nullable [] expectedFinal;
    private boolean verified;

    /** A bound exchange succeeds only with a server that has presented its own certificate. */
    Scram(RelayEffects effects, boolean bound) {
        this.effects = effects;
        this.bound = bound;
        this.nonce = Base64.getEncoder().encodeToString(effects.randomBytes(NONCE_BYTES));
    }

    /** Returns whether the server has proved that it knows the user's verifier. */
    boolean isVerified() {
        return verified;
    }

    private String header() {
        return bound ? "p=tls-server-end-point,," : "n,,";
    }

    private String channelBinding() {
        byte[] hash = bound ? effects.serverCertificateHash() : new byte[0];
        if (bound && hash.length == 0) {
            throw new ProtocolViolation(
                    "the server has no certificate that permits channel binding");
        }
        String binding = header() + new String(hash, StandardCharsets.ISO_8859_1);
        return Base64.getEncoder().encodeToString(binding.getBytes(StandardCharsets.ISO_8859_1));
    }

    Message first() {
        String text = header() + "n=,r=" + nonce;
        return Message.of(
                Frontend.SASL_RESPONSE,
                (bound ? BOUND_MECHANISM : MECHANISM) + '\0' + Message.int32(text.length()) + text);
    }

    /** Takes ClientKey followed by ServerKey. */
    Message proof(String serverFirst, byte[] keys) {
        byte[] clientKey = Arrays.copyOf(keys, KEY_BYTES);
        byte[] serverKey = Arrays.copyOfRange(keys, KEY_BYTES, 2 * KEY_BYTES);
        if (!serverFirst.startsWith("r=" + nonce)) {
            throw new ProtocolViolation("the server has changed the SCRAM nonce");
        }
        String withoutProof = "c=" + channelBinding() + ',' + serverFirst.split(",", 2)[0];
        String transcript = "n=,r=" + nonce + ',' + serverFirst + ',' + withoutProof;
        try {
            byte[] proof = hmac(MessageDigest.getInstance("SHA-256").digest(clientKey), transcript);
            for (int i = 0; i < KEY_BYTES; i++) {
                proof[i] ^= clientKey[i];
            }
            Base64.Encoder base64 = Base64.getEncoder();
            expectedFinal =
                    ("v=" + base64.encodeToString(hmac(serverKey, transcript)))
                            .getBytes(StandardCharsets.ISO_8859_1);
            return Message.of(
                    Frontend.SASL_RESPONSE, withoutProof + ",p=" + base64.encodeToString(proof));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("every JDK has SHA-256", missing);
        }
    }

    void verify(String serverFinal) {
        verified =
                MessageDigest.isEqual(
                        expectedFinal, serverFinal.getBytes(StandardCharsets.ISO_8859_1));
    }

    static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        mac.update(Message.encode(text));
        return mac.doFinal();
    }
}
