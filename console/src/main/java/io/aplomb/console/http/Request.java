package io.aplomb.console.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An HTTP request whose head has been read.
 *
 * @param path the raw, percent-encoded path
 * @param query the raw query without the question mark; empty if there is none
 * @param fields the values of the header fields, by lower-case name
 * @param from the client's address
 * @param encrypted whether the request arrived over TLS
 */
public record Request(
        String method,
        String path,
        String query,
        Map<String, List<String>> fields,
        InetAddress from,
        boolean encrypted,
        Client client) {

    /** More than any client needs; bounds the size of the parameter map. */
    private static final int MAX_PARAMETERS = 32;

    /** Matches gzip with a nonzero quality value. */
    private static final Pattern GZIP =
            Pattern.compile("gzip(\\s*;\\s*q=(1.*|0\\.0*[1-9].*))?", Pattern.CASE_INSENSITIVE);

    /** The connection on which a request arrived. */
    public interface Client {
        /** Reads at most this many bytes of the body. Called at most once. */
        byte[] read(int maxBytes) throws IOException;

        /** Notes that the client has valid credentials, so that strangers do not displace it. */
        default void authenticated() {}
    }

    /** Returns all values of a header field. */
    public List<String> values(String name) {
        return fields.getOrDefault(name.toLowerCase(Locale.ROOT), List.of());
    }

    /** Returns the first value of a header field. */
    public Optional<String> field(String name) {
        return values(name).stream().findFirst();
    }

    /** Returns whether the client accepts gzip (RFC 9110, section 12.5.3). */
    public boolean acceptsGzip() {
        for (String coding : field("Accept-Encoding").orElse("").split(",", -1)) {
            if (GZIP.matcher(coding.strip()).matches()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the decoded path segments: {@code /a/b%2Fc} yields {@code a} and {@code b/c}. */
    public List<String> segments() throws HttpStatusException {
        String[] raw = path.substring(1).split("/", -1);
        String[] decoded = new String[raw.length];
        for (int i = 0; i < raw.length; i++) {
            decoded[i] = decode(raw[i].replace("+", "%2B"));
        }
        return List.of(decoded);
    }

    /** Returns the decoded query parameters. */
    public Map<String, String> parameters() throws HttpStatusException {
        Map<String, String> parameters = new LinkedHashMap<>();
        if (query.isEmpty()) {
            return parameters;
        }
        for (String pair : query.split("&", MAX_PARAMETERS)) {
            int equals = pair.indexOf('=');
            String name = equals < 0 ? pair : pair.substring(0, equals);
            parameters.put(decode(name), equals < 0 ? "" : decode(pair.substring(equals + 1)));
        }
        return parameters;
    }

    /**
     * Reads the body.
     *
     * @throws HttpStatusException if it exceeds the limit or is truncated
     */
    public byte[] body(int maxBytes) throws HttpStatusException {
        try {
            byte[] body = client.read(maxBytes + 1);
            if (body.length > maxBytes) {
                throw new HttpStatusException(
                        HttpStatusException.TOO_LARGE,
                        "The request is longer than " + maxBytes + " bytes.",
                        "");
            }
            return body;
        } catch (IOException truncated) {
            throw new HttpStatusException(
                    HttpStatusException.BAD_REQUEST, "The request body is truncated.", "");
        }
    }

    private static String decode(String text) throws HttpStatusException {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            throw new HttpStatusException(
                    HttpStatusException.BAD_REQUEST,
                    "The URL has a percent sign without two hexadecimal digits.",
                    "Write %25 for a percent sign.");
        }
    }
}
