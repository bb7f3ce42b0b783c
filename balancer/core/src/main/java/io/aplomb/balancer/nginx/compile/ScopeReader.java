package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.expr.value.CompiledRegex;
import io.aplomb.balancer.expr.value.Regexes;
import io.aplomb.balancer.model.Buffering;
import io.aplomb.balancer.model.NginxGzip;
import io.aplomb.balancer.model.NginxLog;
import io.aplomb.balancer.model.NginxScope;
import io.aplomb.balancer.model.NginxSettings;
import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reader of the directives of one block that make up a {@link NginxScope}. The defaults are
 * nginx's.
 */
record ScopeReader(Level level, UnaryOperator<String> absolute, NginxDiagnostics findings) {
    static final List<String> TEMPORARY_PATHS =
            List.of("client_body_temp_path", "proxy_temp_path", "fastcgi_temp_path");

    /** The names of all directives on which a scope depends. */
    private static final Pattern INPUT =
            Pattern.compile(
                    "(?:access|error)_log|limit_req.*|gzip.*|charset.*|.*_in_redirect|absolute_redirect|keepalive_.*|send_timeout"
                            + "|lingering_.*|reset_timedout_connection|server_tokens|msie_padding|client_header_buffer_size"
                            + "|client_body_.*|chunked_transfer_encoding|large_client_header_buffers|(?:proxy|fastcgi|grpc)_"
                            + "(?:.*buffer.*|.*temp_.*|http_version|send_timeout|next_upstream_timeout|ignore_headers|pass_header)");

    /** Unlike /tmp, this directory is rarely kept in memory. */
    private static final long TIMEOUT_MS = 60_000;

    private static final int PAGE_BYTES = 4 << 10;
    private static final int MAX_MEMORY_BYTES = 64 << 20;
    private static final List<String> PROXIED =
            List.of(
                    "off",
                    "expired",
                    "no-cache",
                    "no-store",
                    "private",
                    "no_last_modified",
                    "no_etag",
                    "auth",
                    "any");
    private static final List<String> CHARSET_TYPES =
            List.of(
                    "text/xml",
                    "text/plain",
                    "text/vnd.wap.wml",
                    "application/javascript",
                    "application/rss+xml");

    /** Returns a value that is equal for blocks whose scopes are equal. */
    static List<Object> inputs(Level level) {
        List<Object> inputs = new ArrayList<>(List.of(protocol(level)));
        for (Level at = level; at != null; at = at.outer()) {
            at.own().stream()
                    .filter(each -> INPUT.matcher(each.name().text()).matches())
                    .forEach(inputs::add);
        }
        return inputs;
    }

    /** Returns the prefix of the directives for the block's servers. */
    private static String protocol(Level level) {
        for (Level at = level; at != null; at = at.outer()) {
            for (String prefix : List.of("grpc_", "fastcgi_", "proxy_")) {
                if (at.own().stream().anyMatch(each -> each.is(prefix + "pass"))) {
                    return prefix;
                }
            }
        }
        return "proxy_";
    }

    NginxScope read(String serverName, NginxLog logs, NginxScope.RequestLimits limits)
            throws InvalidLineException {
        return new NginxScope(
                serverName,
                logs,
                client(),
                redirects(level),
                upstream(protocol(level)),
                limits,
                gzip(),
                charset(),
                signature());
    }

    private NginxScope.Signature signature() throws InvalidLineException {
        boolean versioned = level.choice("server_tokens", Tokens.ON, findings) != Tokens.OFF;
        return new NginxScope.Signature(
                versioned ? "nginx/" + NginxSettings.VERSION : "nginx",
                tokens(protocol(level) + "pass_header").contains("server"),
                level.isOn("msie_padding", true));
    }

    /** The values of {@code server_tokens}. */
    private enum Tokens {
        OFF,
        ON,
        BUILD
    }

    private NginxScope.Closing closing() throws InvalidLineException {
        Set<String> browsers = tokens("keepalive_disable");
        return new NginxScope.Closing(
                level.choice("lingering_close", NginxScope.Linger.ON, findings),
                level.timeMs("lingering_time", 30_000, findings),
                level.timeMs("lingering_timeout", 5_000, findings),
                level.isOn("reset_timedout_connection", false),
                browsers.isEmpty() || browsers.contains("msie6"),
                browsers.contains("safari"));
    }

    static NginxScope.Redirects redirects(Level level) {
        return new NginxScope.Redirects(
                level.isOn("absolute_redirect", true),
                level.isOn("server_name_in_redirect", false),
                level.isOn("port_in_redirect", true));
    }

    private NginxScope.Client client() throws InvalidLineException {
        Directive buffers = level.one("large_client_header_buffers").orElse(null);
        Directive keepAlive = level.one("keepalive_timeout").orElse(null);
        ConfigToken requests = level.value("keepalive_requests").orElse(null);
        return new NginxScope.Client(
                memory(
                        Math.max(
                                buffers == null
                                        ? 2 * PAGE_BYTES
                                        : Quantities.bytes(buffers.at(1), findings),
                                level.bytes("client_header_buffer_size", 0, findings))),
                level.timeMs("client_body_timeout", TIMEOUT_MS, findings),
                level.timeMs("send_timeout", TIMEOUT_MS, findings),
                level.timeMs("keepalive_timeout", 75_000, findings),
                keepAlive == null || keepAlive.arguments().size() < 2
                        ? 0
                        : Quantities.timeMs(keepAlive.at(1), findings),
                requests == null
                        ? 1_000
                        : Quantities.number(
                                requests, requests.text(), 0, Integer.MAX_VALUE, findings),
                level.timeMs("keepalive_time", 3_600_000, findings),
                level.isOn("chunked_transfer_encoding", true),
                closing());
    }

    private NginxScope.Upstream upstream(String prefix) throws InvalidLineException {
        boolean buffers = !prefix.equals("grpc_");
        long directoryBytes = level.bytes("temp_path_max_size", Long.MAX_VALUE, findings);

        return new NginxScope.Upstream(
                new Buffering(
                        buffers && level.isOn(prefix + "request_buffering", true),
                        memory(level.bytes("client_body_buffer_size", 4 * PAGE_BYTES, findings)),
                        Long.MAX_VALUE,
                        directory("client_body_temp_path"),
                        directoryBytes),
                new Buffering(
                        buffers && level.isOn(prefix + "buffering", true),
                        responseMemory(prefix),
                        level.bytes(
                                prefix + "max_temp_file_size",
                                Buffering.RESPONSE_FILE_BYTES,
                                findings),
                        directory(prefix + "temp_path"),
                        directoryBytes),
                !tokens(prefix + "ignore_headers").contains("x-accel-buffering"),
                isHttp10("proxy_http_version", true),
                level.timeMs(prefix + "send_timeout", TIMEOUT_MS, findings),
                level.timeMs(prefix + "next_upstream_timeout", 0, findings));
    }

    private boolean isHttp10(String name, boolean byDefault) throws InvalidLineException {
        ConfigToken version = level.value(name).orElse(null);
        if (version != null && !version.is("1.0") && !version.is("1.1")) {
            throw findings.unknown(version, "version", version.text(), List.of("1.0", "1.1"));
        }
        return version == null ? byDefault : version.is("1.0");
    }

    private int responseMemory(String prefix) throws InvalidLineException {
        Directive line = level.one(prefix + "buffers").orElse(null);
        return line == null
                ? 8 * PAGE_BYTES
                : memory(
                        (long)
                                        Quantities.number(
                                                line.at(0),
                                                line.text(0),
                                                1,
                                                Integer.MAX_VALUE,
                                                findings)
                                * memory(Quantities.bytes(line.at(1), findings)));
    }

    private static int memory(long bytes) {
        return Math.clamp(bytes, 1, MAX_MEMORY_BYTES);
    }

    private String directory(String name) {
        return level.value(name).map(ConfigToken::text).map(absolute).orElse(Buffering.DIRECTORY);
    }

    private @Nullable NginxGzip gzip() throws InvalidLineException {
        if (!level.isOn("gzip", false)) {
            return null;
        }
        for (ConfigToken token : arguments("gzip_proxied")) {
            if (!PROXIED.contains(token.text())) {
                throw findings.unknown(token, "condition", token.text(), PROXIED);
            }
        }
        List<CompiledRegex> agents = new ArrayList<>();
        for (ConfigToken token : arguments("gzip_disable")) {
            try {
                agents.add(
                        Regexes.compile(
                                token.is("msie6") ? "MSIE [4-6]\\.(?!.*SV1)" : token.text(), true));
            } catch (PatternSyntaxException invalid) {
                throw findings.refuse(
                        token, "this is not a regular expression", invalid.getDescription());
            }
        }
        return new NginxGzip(
                types("gzip_types", List.of()),
                level.bytes("gzip_min_length", 20, findings),
                level.isOn("gzip_vary", false),
                tokens("gzip_proxied"),
                agents,
                isHttp10("gzip_http_version", false));
    }

    private NginxScope.@Nullable Charset charset() throws InvalidLineException {
        ConfigToken name = level.value("charset").orElse(null);
        if (name == null || name.is("off")) {
            return null;
        }
        if (Interpolator.hasVariables(name.text())) {
            throw findings.refuse(name, "the charset cannot be a variable", "write its name");
        }
        return new NginxScope.Charset(name.text(), types("charset_types", CHARSET_TYPES));
    }

    /** Returns a list of media types, which always includes HTML. */
    private Set<String> types(String name, List<String> defaults) {
        Set<String> types = new HashSet<>(level.one(name).isEmpty() ? defaults : tokens(name));
        types.add("text/html");
        return types;
    }

    private Set<String> tokens(String name) {
        return arguments(name).stream()
                .map(token -> token.text().toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    private List<ConfigToken> arguments(String name) {
        return level.all(name).stream().flatMap(line -> line.arguments().stream()).toList();
    }
}
