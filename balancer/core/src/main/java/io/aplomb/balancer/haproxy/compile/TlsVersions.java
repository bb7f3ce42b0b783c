package io.aplomb.balancer.haproxy.compile;

import io.aplomb.base.config.InvalidLineException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** HAProxy's names for TLS protocol versions, and parsers for the parameters that take them. */
final class TlsVersions {

    private static final List<String> NAMES =
            List.of("SSLv3", "TLSv1.0", "TLSv1.1", "TLSv1.2", "TLSv1.3");

    private TlsVersions() {}

    static String read(Line line) throws InvalidLineException {
        boolean lowerBound = line.last().is("ssl-min-ver");
        String name = line.oneOf("TLS version", NAMES);
        // As a lower bound, SSLv3 requires nothing unsupported.
        if (name.equals("SSLv3") && !lowerBound) {
            throw line.error(line.last(), "SSLv3 is not available", "use TLSv1.2 or newer");
        }
        return name;
    }

    /**
     * Returns the version for the suffix of a keyword such as {@code force-tlsv12} or {@code
     * no-tlsv12}.
     */
    static String ofSuffix(String suffix) {
        return switch (suffix) {
            case "tlsv10" -> "TLSv1.0";
            case "tlsv11" -> "TLSv1.1";
            case "tlsv12" -> "TLSv1.2";
            default -> "TLSv1.3";
        };
    }

    /**
     * Returns the minimum version after a {@code no-...} option, which never lowers it.
     *
     * @param minimum the current minimum, or null for the default
     */
    static String above(String excluded, @Nullable String minimum) {
        int min = NAMES.indexOf(minimum == null ? "TLSv1.2" : minimum);
        return NAMES.get(Math.clamp(NAMES.indexOf(excluded) + 1L, min, NAMES.size() - 1));
    }

    /** Parses the comma-separated protocol list of {@code alpn}. */
    static List<String> protocols(Line line) throws InvalidLineException {
        return List.of(line.text("protocols such as http/1.1").split(","));
    }
}
