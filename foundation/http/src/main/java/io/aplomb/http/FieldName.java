package io.aplomb.http;

import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * Field name prepared for fast lookup, with lower-case bytes and a signature (RFC 9110 section
 * 5.1). Create one per configured name and reuse it. Equality ignores ASCII case; {@link #toString}
 * returns the original spelling, which is also written on the wire. Immutable.
 */
public final class FieldName {
    public static final FieldName ACCEPT_ENCODING = of("Accept-Encoding");
    public static final FieldName AGE = of("Age");
    public static final FieldName AUTHORIZATION = of("Authorization");
    public static final FieldName CACHE_CONTROL = of("Cache-Control");
    public static final FieldName CONNECTION = of("Connection");
    public static final FieldName CONTENT_ENCODING = of("Content-Encoding");
    public static final FieldName CONTENT_LENGTH = of("Content-Length");
    public static final FieldName CONTENT_TYPE = of("Content-Type");
    public static final FieldName COOKIE = of("Cookie");
    public static final FieldName DATE = of("Date");
    public static final FieldName ETAG = of("ETag");
    public static final FieldName EXPECT = of("Expect");
    public static final FieldName EXPIRES = of("Expires");
    public static final FieldName HOST = of("Host");
    public static final FieldName KEEP_ALIVE = of("Keep-Alive");
    public static final FieldName LAST_MODIFIED = of("Last-Modified");
    public static final FieldName LOCATION = of("Location");
    public static final FieldName PRAGMA = of("Pragma");
    public static final FieldName PROXY_AUTHENTICATE = of("Proxy-Authenticate");
    public static final FieldName PROXY_AUTHORIZATION = of("Proxy-Authorization");
    public static final FieldName PROXY_CONNECTION = of("Proxy-Connection");
    public static final FieldName SERVER = of("Server");
    public static final FieldName SET_COOKIE = of("Set-Cookie");
    public static final FieldName TE = of("TE");
    public static final FieldName TRAILER = of("Trailer");
    public static final FieldName TRANSFER_ENCODING = of("Transfer-Encoding");
    public static final FieldName UPGRADE = of("Upgrade");
    public static final FieldName USER_AGENT = of("User-Agent");
    public static final FieldName VARY = of("Vary");
    public static final FieldName VIA = of("Via");
    public static final FieldName WWW_AUTHENTICATE = of("WWW-Authenticate");
    public static final FieldName X_FORWARDED_FOR = of("X-Forwarded-For");

    private final String text;
    final byte[] wire;
    final byte[] lowerCase;

    /** Cheap hash that the parser and lookups compare first. Equal names have equal signatures. */
    final int signature;

    private final int hash;

    private FieldName(String text) {
        this.text = text;
        this.wire = text.getBytes(StandardCharsets.ISO_8859_1);
        this.lowerCase = text.toLowerCase(Locale.ROOT).getBytes(StandardCharsets.ISO_8859_1);
        this.signature = signature(lowerCase, 0, lowerCase.length);
        this.hash = text.toLowerCase(Locale.ROOT).hashCode();
    }

    /**
     * Creates a field name.
     *
     * @throws IllegalArgumentException if the name is not a token; check untrusted text with {@link
     *     #isValid} first
     */
    public static FieldName of(String name) {
        if (!isValid(name)) {
            throw new IllegalArgumentException("not a field name: \"" + name + "\"");
        }
        return new FieldName(name);
    }

    /**
     * Returns whether the text is a valid field name, that is, a non-empty token (RFC 9110 section
     * 5.6.2).
     */
    public static boolean isValid(String name) {
        return HttpChars.isToken(name);
    }

    /**
     * Combines the length with the first, middle and last letters, ignoring case. This is almost as
     * selective as hashing every byte, which would dominate the cost of parsing a name.
     */
    static int signature(byte[] bytes, int offset, int length) {
        return length << 24
                ^ HttpChars.LOWER[bytes[offset] & 0xff] << 16
                ^ HttpChars.LOWER[bytes[offset + (length >> 1)] & 0xff] << 8
                ^ HttpChars.LOWER[bytes[offset + length - 1] & 0xff];
    }

    boolean matches(byte[] bytes, int offset, int length) {
        return length == lowerCase.length && HttpChars.equalsIgnoreCase(bytes, offset, lowerCase);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof FieldName that && matches(that.lowerCase, 0, that.lowerCase.length);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        return text;
    }
}
