package io.aplomb.balancer.expr.fetch;

import static java.util.Map.entry;

import io.aplomb.balancer.expr.ArgumentException;
import java.util.Locale;
import java.util.Map;

/** TLV types of the PROXY protocol version 2 header (proxy-protocol.txt, section 2.2). */
public final class ProxyFields {

    public static final int ALPN = 0x01;
    public static final int AUTHORITY = 0x02;
    public static final int CRC32C = 0x03;
    public static final int UNIQUE_ID = 0x05;
    public static final int SSL = 0x20;
    public static final int SSL_VERSION = 0x21;
    public static final int SSL_CN = 0x22;
    public static final int SSL_CIPHER = 0x23;
    public static final int SSL_SIG_ALG = 0x24;
    public static final int SSL_KEY_ALG = 0x25;

    private static final int MAX_TYPE = 255;

    private static final Map<String, Integer> NAMES =
            Map.ofEntries(
                    entry("ALPN", ALPN),
                    entry("AUTHORITY", AUTHORITY),
                    entry("CRC32C", CRC32C),
                    entry("NOOP", 0x04),
                    entry("UNIQUE_ID", UNIQUE_ID),
                    entry("SSL", SSL),
                    entry("SSL_VERSION", SSL_VERSION),
                    entry("SSL_CN", SSL_CN),
                    entry("SSL_CIPHER", SSL_CIPHER),
                    entry("SSL_SIG_ALG", SSL_SIG_ALG),
                    entry("SSL_KEY_ALG", SSL_KEY_ALG),
                    entry("NETNS", 0x30));

    private ProxyFields() {}

    /** Parses a type given by name or number. */
    static int type(String text) throws ArgumentException {
        Integer named = NAMES.get(text.toUpperCase(Locale.ROOT));
        if (named != null) {
            return named;
        }
        try {
            int type = Integer.decode(text);
            if (type >= 0 && type <= MAX_TYPE) {
                return type;
            }
        } catch (NumberFormatException notANumber) {
            // reported below
        }
        throw new ArgumentException(0, "'" + text + "' is not the type of a PROXY protocol field");
    }
}
