package io.aplomb.http;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;

/** The handshakes that change a connection's protocol: RFC 9110 section 7.8, RFC 6455 section 4. */
public final class Upgrades {
    public static final FieldName WEBSOCKET_KEY = FieldName.of("sec-websocket-key");
    private static final FieldName WEBSOCKET_ACCEPT = FieldName.of("sec-websocket-accept");

    /** RFC 6455 section 1.3. */
    private static final String WEBSOCKET_GUID = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

    /** RFC 6455 section 4.1. */
    private static final int KEY_BYTES = 16;

    private Upgrades() {}

    /** Whether it asks for a WebSocket, or agrees to one. */
    public static boolean isWebSocket(HttpHead head) {
        return head.isUpgrade() && ListValue.has(head, FieldName.UPGRADE, "websocket");
    }

    /** Whether it names HTTP/2 in clear text, whose tunnel would carry requests past all rules. */
    private static boolean isH2c(HttpHead head) {
        return ListValue.has(head, FieldName.UPGRADE, "h2c");
    }

    /** Takes {@code h2c} out of the protocols that a request offers; false if none is left. */
    public static boolean withholdH2c(HttpHead request) {
        if (isH2c(request)) {
            List<String> others =
                    ListValue.of(request, FieldName.UPGRADE).stream()
                            .filter(
                                    protocol ->
                                            !protocol.isBlank()
                                                    && !protocol.strip().equalsIgnoreCase("h2c"))
                            .toList();
            return !others.isEmpty() && request.set(FieldName.UPGRADE, String.join(", ", others));
        }
        return request.contains(FieldName.UPGRADE);
    }

    /** The protocol that a request likes best: HTTP/2 can name only one. */
    public static String protocol(HttpHead request) {
        return ListValue.elements(request.firstValue(FieldName.UPGRADE)).getFirst().strip();
    }

    /** Whether a response 101 answers this request. */
    public static boolean isAgreed(HttpHead request, HttpHead response) {
        if (isH2c(response)) {
            return false;
        }
        if (!isWebSocket(request) || (request.majorVersion() == 2 && lacksKey(request))) {
            return request.isUpgrade() && response.isUpgrade();
        }
        // A client of HTTP/2 has not chosen the key, and cannot verify the answer.
        return request.majorVersion() == 2
                ? accepts(response, request.firstValue(WEBSOCKET_KEY))
                : response.contains(WEBSOCKET_ACCEPT);
    }

    /** Whether a response has the answer to a WebSocket's key. */
    public static boolean accepts(HttpHead response, String key) {
        return response.firstValue(WEBSOCKET_ACCEPT).equals(acceptOf(key));
    }

    /**
     * Whether it asks for a WebSocket without the key that HTTP/1.1 needs and HTTP/2 does without.
     */
    public static boolean lacksKey(HttpHead request) {
        return isWebSocket(request) && !request.contains(WEBSOCKET_KEY);
    }

    /** A WebSocket key made of 128 random bits. */
    public static String keyOf(long high, long low) {
        return Base64.getEncoder()
                .encodeToString(ByteBuffer.allocate(KEY_BYTES).putLong(high).putLong(low).array());
    }

    /** What a server answers to a WebSocket key. */
    public static String acceptOf(String key) {
        try {
            byte[] digest =
                    MessageDigest.getInstance("SHA-1")
                            .digest((key + WEBSOCKET_GUID).getBytes(StandardCharsets.US_ASCII));
            return Base64.getEncoder().encodeToString(digest);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-1", impossible);
        }
    }
}
