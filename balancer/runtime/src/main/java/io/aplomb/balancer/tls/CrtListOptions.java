package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.CertificateSearch;
import io.aplomb.balancer.model.TlsServer;
import io.aplomb.balancer.model.TlsServer.ClientVerification;
import io.aplomb.balancer.model.TlsServer.Negotiation;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The bracketed options of a {@code crt-list} line, which override the {@code bind} line (manual
 * 5.1).
 *
 * @param values the values by keyword; an empty string for a flag
 */
record CrtListOptions(Map<String, String> values) {

    static final CrtListOptions NONE = new CrtListOptions(Map.of());

    /** In the order in which {@code show ssl crt-list} prints them. */
    private static final List<String> KEYWORDS =
            List.of(
                    "npn",
                    "alpn",
                    "no-alpn",
                    "verify",
                    "no-ca-names",
                    "allow-0rtt",
                    "ca-file",
                    "ca-verify-file",
                    "crl-file",
                    "ciphers",
                    "ciphersuites",
                    "curves",
                    "ecdhe",
                    "ssl-min-ver",
                    "ssl-max-ver");

    CrtListOptions {
        values = Map.copyOf(values);
    }

    /**
     * Parses the options.
     *
     * @throws IllegalArgumentException if a keyword or value is unknown
     */
    static CrtListOptions parse(String text, CertificateSearch search) {
        Map<String, String> values = new HashMap<>();
        Iterator<String> tokens =
                Arrays.stream(text.replace("\"", "").split("\\s+"))
                        .filter(token -> !token.isEmpty())
                        .iterator();
        while (tokens.hasNext()) {
            String keyword = oneOf("ssl keyword", tokens.next(), KEYWORDS);
            values.put(
                    keyword,
                    switch (keyword) {
                        case "no-alpn", "no-ca-names", "allow-0rtt" -> "";
                        case "ca-file", "ca-verify-file", "crl-file" ->
                                search.trustFile(value(keyword, tokens));
                        case "verify" ->
                                oneOf(
                                        "verify mode",
                                        value(keyword, tokens),
                                        List.of("none", "optional", "required"));
                        case "ssl-min-ver", "ssl-max-ver" ->
                                oneOf(
                                        "TLS version",
                                        value(keyword, tokens),
                                        List.of(
                                                "SSLv3", "TLSv1.0", "TLSv1.1", "TLSv1.2",
                                                "TLSv1.3"));
                        default -> value(keyword, tokens);
                    });
        }
        return new CrtListOptions(values);
    }

    private static String value(String keyword, Iterator<String> tokens) {
        if (!tokens.hasNext()) {
            throw new IllegalArgumentException("'" + keyword + "' needs a value");
        }
        return tokens.next();
    }

    private static String oneOf(String what, String token, List<String> known) {
        if (!known.contains(token)) {
            throw new IllegalArgumentException(
                    "unknown %s %s; there are: %s"
                            .formatted(what, token, String.join(", ", known)));
        }
        return token;
    }

    /** Returns the bind line's settings with these options applied. */
    TlsServer over(TlsServer bind) {
        return values.isEmpty() ? bind : bind.with(over(bind.clients()), over(bind.negotiation()));
    }

    ClientVerification over(ClientVerification bind) {
        String verify = values.getOrDefault("verify", bind.verify().name());
        return new ClientVerification(
                TlsServer.Verify.valueOf(verify.toUpperCase(Locale.ROOT)),
                or("ca-file", bind.caFile()),
                or("ca-verify-file", bind.caVerifyFile()),
                or("crl-file", bind.crlFile()),
                bind.noCaNames() || values.containsKey("no-ca-names"),
                bind.ignoredAbove(),
                bind.ignoredAtLeaf(),
                bind.maxDepth());
    }

    private Negotiation over(Negotiation bind) {
        String alpn = values.get("alpn");
        String npn = values.get("npn");
        List<String> inherited = values.containsKey("no-alpn") ? List.of() : bind.alpn();
        return new Negotiation(
                or("ciphers", bind.ciphers()),
                or("ciphersuites", bind.cipherSuites()),
                or("curves", or("ecdhe", bind.curves())),
                or("ssl-min-ver", bind.minVersion()),
                or("ssl-max-ver", bind.maxVersion()),
                alpn == null ? inherited : List.of(alpn.split(",")),
                npn == null ? bind.npn() : List.of(npn.split(",")));
    }

    private @Nullable String or(String keyword, @Nullable String inherited) {
        return values.getOrDefault(keyword, inherited);
    }

    /** Formats the options in brackets after a space; empty if there are none. */
    String text() {
        return values.isEmpty()
                ? ""
                : KEYWORDS.stream()
                        .filter(values::containsKey)
                        .map(keyword -> (keyword + " " + values.get(keyword)).strip())
                        .collect(Collectors.joining(" ", " [", "]"));
    }
}
