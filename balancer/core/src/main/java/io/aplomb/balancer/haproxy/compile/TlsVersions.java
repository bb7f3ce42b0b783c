package io.aplomb.balancer.haproxy.compile;

import io.aplomb.base.config.Refusal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** TLS protocol versions as HAProxy names them, and reading the parameters that take them. */
final class TlsVersions {

    private static final List<String> NAMES =
            List.of("SSLv3", "TLSv1.0", "TLSv1.1", "TLSv1.2", "TLSv1.3");

    private TlsVersions() {}

    static String read(Line line) throws Refusal {
        boolean lowerBound = line.last().is("ssl-min-ver");
        String name = line.oneOf("TLS version", NAMES);
        // As a lower bound it asks for nothing that is missing.
        if (name.equals("SSLv3") && !lowerBound) {
            throw line.error(line.last(), "SSLv3 is not available", "use TLSv1.2 or newer");
        }
        return name;
    }

    /** The version one of {@code force-tlsv12} or {@code no-tlsv12} is about. */
    static String ofSuffix(String suffix) {
        return switch (suffix) {
            case "tlsv10" -> "TLSv1.0";
            case "tlsv11" -> "TLSv1.1";
            case "tlsv12" -> "TLSv1.2";
            default -> "TLSv1.3";
        };
    }

    /**
     * The lowest version after a {@code no-...}, which never allows what was forbidden.
     *
     * @param minimum so far, null for the default
     */
    static String above(String excluded, @Nullable String minimum) {
        int least = NAMES.indexOf(minimum == null ? "TLSv1.2" : minimum);
        return NAMES.get(Math.clamp(NAMES.indexOf(excluded) + 1L, least, NAMES.size() - 1));
    }

    /** Protocols of {@code alpn}: a comma-separated list. */
    static List<String> protocols(Line line) throws Refusal {
        return List.of(line.text("protocols such as http/1.1").split(","));
    }
}
