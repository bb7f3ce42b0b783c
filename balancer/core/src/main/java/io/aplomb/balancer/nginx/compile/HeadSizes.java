package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.InvalidLineException;
import java.util.List;

/**
 * Translator of header buffer sizes. The proxy has a single limit for message heads, so the largest
 * configured size applies.
 */
final class HeadSizes {

    /** The default of {@code large_client_header_buffers}: 4 of 8k. */
    private static final long STANDARD_BYTES = 32 << 10;

    /** Space reserved for headers that rules add. */
    private static final long RESERVE_BYTES = 1 << 10;

    /**
     * Upper limit, because the size applies to every buffer and sites often configure far more than
     * they need.
     */
    private static final long MAX_BYTES = 63 << 10;

    private HeadSizes() {}

    static void write(List<Directive> directives, SectionDraft global, NginxDiagnostics findings)
            throws InvalidLineException {
        long bytes = Math.clamp(largestConfigured(directives, findings), STANDARD_BYTES, MAX_BYTES);
        global.add(directives.getFirst().name(), "tune.bufsize", "" + (bytes + RESERVE_BYTES));
    }

    private static long largestConfigured(List<Directive> directives, NginxDiagnostics findings)
            throws InvalidLineException {
        long max = 0;
        for (Directive each : directives) {
            long bytes =
                    switch (each.name().text()) {
                        case "proxy_buffer_size",
                                "fastcgi_buffer_size",
                                "grpc_buffer_size",
                                "client_header_buffer_size" ->
                                Quantities.bytes(each.at(0), findings);
                        case "large_client_header_buffers" ->
                                Quantities.number(
                                                each.at(0),
                                                each.text(0),
                                                1,
                                                Integer.MAX_VALUE,
                                                findings)
                                        * Math.min(
                                                Quantities.bytes(each.at(1), findings), MAX_BYTES);
                        case "http", "server", "location" ->
                                largestConfigured(each.inside(), findings);
                        default -> 0;
                    };
            max = Math.max(max, bytes);
        }
        return max;
    }
}
