package io.aplomb.cache.vcl;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.aplomb.base.Suggestions;
import io.aplomb.base.net.IpAddress;
import io.aplomb.cache.vcl.syntax.Declaration;
import io.aplomb.cache.vcl.syntax.Token;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The attributes of a backend or a probe, and their conversion to a {@link BackendSpec}. */
final class Attributes {
    private static final List<String> OF_BACKEND =
            List.of(
                    "host",
                    "port",
                    "path",
                    "host_header",
                    "connect_timeout",
                    "first_byte_timeout",
                    "between_bytes_timeout",
                    "probe",
                    "max_connections",
                    "proxy_header",
                    "preamble");
    private static final List<String> OF_PROBE =
            List.of(
                    "url",
                    "request",
                    "expected_response",
                    "timeout",
                    "interval",
                    "window",
                    "threshold",
                    "initial");
    private static final Pattern HOST = Pattern.compile("[\\w.-]+");
    private static final int MAX_WINDOW = 64;

    private final Map<String, Declaration.Attribute> byName = new HashMap<>();

    private Attributes(List<Declaration.Attribute> attributes, List<String> known) {
        for (Declaration.Attribute attribute : attributes) {
            Token name = attribute.name();
            if (!known.contains(name.text())) {
                throw name.error(
                        "unknown attribute '." + name.text() + "'",
                        Suggestions.advice(name.text(), known));
            }
            if (byName.put(name.text(), attribute) != null) {
                throw name.error("'." + name.text() + "' is given twice");
            }
        }
    }

    static BackendSpec.Probe probe(List<Declaration.Attribute> list) {
        Attributes given = new Attributes(list, OF_PROBE);
        given.exclude("url", "request");
        if (given.has("window") && !given.has("threshold")) {
            throw given.at("window").error("'.window' needs '.threshold'");
        }
        int threshold = given.integer("threshold", 3, 0, MAX_WINDOW);
        int window =
                given.integer(
                        "window",
                        given.has("threshold") ? Math.min(threshold + 1, MAX_WINDOW) : 8,
                        0,
                        MAX_WINDOW);
        if (threshold > window) {
            throw given.at("threshold").error("the threshold is greater than the window");
        }
        return new BackendSpec.Probe(
                given.text("url", "/"),
                given.lines("request"),
                given.integer("expected_response", 200, 100, 999),
                given.durationMs("timeout", 2000),
                given.durationMs("interval", 5000),
                window,
                threshold,
                given.integer("initial", threshold - 1, 0, Integer.MAX_VALUE));
    }

    /**
     * @param probes returns the probe that a token names
     */
    static BackendSpec backend(
            Declaration.Backend declaration,
            Function<Token, BackendSpec.Probe> probes,
            BackendSpec.@Nullable Probe defaultProbe) {
        String name = declaration.name().text();
        if (declaration.none()) {
            return new BackendSpec(name, null, 0, "", BackendSpec.Timeouts.DEFAULT, 0, 0, null);
        }
        Attributes given = new Attributes(declaration.attributes(), OF_BACKEND);
        given.exclude("host", "path");
        if (given.has("preamble")) {
            throw given.at("preamble")
                    .error("'.preamble' is not supported", "'.proxy_header' sends a PROXY header");
        }
        if (!given.has("host") && !given.has("path")) {
            throw declaration.name().error("a backend needs '.host' or '.path'");
        }
        Ip.Parts address = given.has("path") ? given.path() : given.address();
        Declaration.Attribute probe = given.byName.get("probe");
        return new BackendSpec(
                name,
                address.host(),
                Ip.port(requireNonNull(address.service())),
                given.text("host_header", given.text("host", "0.0.0.0")),
                new BackendSpec.Timeouts(
                        given.durationMs("connect_timeout", -1),
                        given.durationMs("first_byte_timeout", -1),
                        given.durationMs("between_bytes_timeout", -1)),
                given.integer("max_connections", 0, 0, Integer.MAX_VALUE),
                given.integer("proxy_header", 0, 1, 2),
                probe == null
                        ? defaultProbe
                        : probe.value().isEmpty()
                                ? probe(probe.nested())
                                : probes.apply(
                                        given.single(
                                                "probe", Token.Kind.NAME, "the name of a probe")));
    }

    static boolean isHost(String text) {
        return HOST.matcher(text).matches() || IpAddress.parse(text) != null;
    }

    private Ip.Parts path() {
        if (at("path").version() < 41) {
            throw at("path").error("'.path' needs VCL 4.1", "start the file with 'vcl 4.1;'");
        }
        if (!text("path", "").startsWith("/")) {
            throw at("path").error("the path of a socket must be absolute");
        }
        return new Ip.Parts(text("path", ""), "0");
    }

    private Ip.Parts address() {
        Ip.Parts parts = Ip.Parts.of(text("host", ""));
        if (parts.service() != null && has("port")) {
            throw at("port").error("'.host' already has a port");
        }
        String service = requireNonNullElse(parts.service(), text("port", "http"));
        if (!isHost(parts.host())) {
            throw at("host").error("'" + parts.host() + "' is not a host name or an address");
        }
        if (Ip.port(service) <= 0) {
            throw at(parts.service() == null ? "port" : "host")
                    .error("'" + service + "' is not a port", "write a number from 1 to 65535");
        }
        return new Ip.Parts(parts.host(), service);
    }

    private boolean has(String name) {
        return byName.containsKey(name);
    }

    private Token at(String name) {
        return requireNonNull(byName.get(name)).name();
    }

    private List<Token> value(String name) {
        return requireNonNull(byName.get(name)).value();
    }

    private void exclude(String first, String second) {
        if (has(first) && has(second)) {
            throw at(second).error("'." + first + "' and '." + second + "' exclude each other");
        }
    }

    private Token single(String name, Token.Kind kind, String what) {
        List<Token> value = value(name);
        if (value.size() != 1 || value.getFirst().kind() != kind) {
            throw value.getLast().error("'." + name + "' takes " + what + ", followed by ';'");
        }
        return value.getFirst();
    }

    private String text(String name, String fallback) {
        return has(name) ? single(name, Token.Kind.STRING, "a string in quotes").text() : fallback;
    }

    private List<String> lines(String name) {
        List<Token> value = has(name) ? value(name) : List.of();
        if (value.stream().anyMatch(token -> token.kind() != Token.Kind.STRING)) {
            throw at(name).error("'." + name + "' takes one string per line");
        }
        return value.stream().map(Token::text).toList();
    }

    private int integer(String name, int fallback, int min, int max) {
        long value =
                has(name)
                        ? Long.parseLong(single(name, Token.Kind.INTEGER, "an integer").text())
                        : fallback;
        if (has(name) && (value < min || value > max)) {
            throw at(name).error("'.%s' must be between %d and %d".formatted(name, min, max));
        }
        return (int) value;
    }

    private long durationMs(String name, long fallback) {
        if (!has(name)) {
            return fallback;
        }
        List<Token> value = value(name);
        if (value.size() != 2
                || Numbers.real(value.getFirst().text()) == null
                || value.getFirst().kind() == Token.Kind.STRING) {
            throw value.getFirst().error("'." + name + "' takes a duration, such as 5s");
        }
        return Math.round(ExpressionCompiler.seconds(value.getFirst(), value.getLast()) * 1000);
    }
}
