package io.aplomb.cache.vcl;

import static java.util.Objects.requireNonNullElse;

import io.aplomb.base.net.IpAddress;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A value of type IP: an address with a port. Its text form is the address alone. */
record Ip(IpAddress address, int port) {
    static final int DEFAULT_PORT = 80;

    /**
     * A host and a service as written in {@code host}, {@code host:port}, {@code host port} or
     * {@code [v6]:port}.
     */
    record Parts(String host, @Nullable String service) {
        static Parts of(String text) {
            int close = text.indexOf(']');
            if (text.startsWith("[") && close > 0) {
                return new Parts(
                        text.substring(1, close),
                        close + 2 < text.length() ? text.substring(close + 2) : null);
            }
            int cut = text.indexOf(' ');
            if (cut < 0 && text.indexOf(':') == text.lastIndexOf(':')) {
                cut = text.indexOf(':');
            }
            return cut < 0
                    ? new Parts(text, null)
                    : new Parts(text.substring(0, cut), text.substring(cut + 1));
        }
    }

    /** Parses an address with an optional port. Returns null if it is malformed or unknown. */
    static @Nullable Ip parse(
            String text, String defaultService, Function<String, List<IpAddress>> resolver) {
        Parts parts = Parts.of(text);
        int port = port(requireNonNullElse(parts.service(), defaultService));
        IpAddress numeric = IpAddress.parse(parts.host());
        if (port < 0 || parts.host().isEmpty()) {
            return null;
        }
        List<IpAddress> addresses =
                numeric != null ? List.of(numeric) : resolver.apply(parts.host());
        return addresses.isEmpty() ? null : new Ip(addresses.getFirst(), port);
    }

    /** Returns the port with this number or HTTP service name, or -1. */
    static int port(String service) {
        Long number = Numbers.integer(service);
        return switch (service) {
            case "http", "www" -> DEFAULT_PORT;
            case "https" -> 443;
            case "http-alt", "webcache" -> 8080;
            default -> number == null || number < 0 || number > 0xFFFF ? -1 : number.intValue();
        };
    }

    @Override
    public String toString() {
        return address.toString();
    }
}
