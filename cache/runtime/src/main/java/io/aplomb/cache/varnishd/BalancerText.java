package io.aplomb.cache.varnishd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.aplomb.base.net.IpAddress;
import io.aplomb.cache.vcl.BackendSpec;
import io.aplomb.cache.vcl.Parameters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes the balancer configuration that serves the listeners of a command line and the backends of
 * its programs.
 */
final class BalancerText {
    private static final String CACHE = "vcl";

    /** The number of addresses of one name that are used. */
    private static final int ADDRESSES_PER_NAME = 8;

    /** Bounds the variants of one key, which a lookup compares one by one. */
    private static final int MAX_VARIANTS = 256;

    /** The room for the fields that VCL adds to a head of the largest size. */
    private static final int REWRITE_BYTES = 16 << 10;

    private final StringBuilder out = new StringBuilder();
    private final Parameters parameters;

    private BalancerText(Parameters parameters) {
        this.parameters = parameters;
    }

    /**
     * @param backends the backends by their routes
     */
    static String of(
            List<Listen> listeners, Parameters parameters, Map<String, BackendSpec> backends) {
        BalancerText text = new BalancerText(parameters);
        text.common();
        listeners.forEach(text::bind);
        text.line("backend none");
        backends.forEach(text::backend);
        return text.out.toString();
    }

    /** Returns the section that serves Prometheus metrics. */
    static String metrics(Listen listen, Parameters parameters) {
        BalancerText text = new BalancerText(parameters);
        text.line("frontend metrics\n http-request use-service prometheus-exporter");
        text.bind(listen);
        return text.out.toString();
    }

    /**
     * Returns the name of the balancer's backend for a VCL backend. Equal declarations get the same
     * name, and so share their health and their connections across programs.
     */
    static String route(BackendSpec spec) {
        return spec.name().replaceAll("[^\\w.-]", "_")
                + "."
                + UUID.nameUUIDFromBytes(spec.toString().getBytes(UTF_8)).toString().substring(24);
    }

    /** Returns the names of the servers of a backend. */
    static List<String> servers(BackendSpec spec) {
        return IntStream.rangeClosed(
                        1, usesDns(requireNonNull(spec.host())) ? ADDRESSES_PER_NAME : 1)
                .mapToObj(i -> "s" + i)
                .toList();
    }

    private void common() {
        line("global\n h1-dialect rfc\n h1-accept-payload-with-any-method\n max-spread-checks 1");
        line(
                " tune.bufsize "
                        + (Math.max(
                                        parameters.integer("http_req_size"),
                                        parameters.integer("http_resp_size"))
                                + REWRITE_BYTES));
        line(" tune.maxrewrite " + REWRITE_BYTES);
        line(" tune.http.maxhdr " + parameters.integer("http_max_hdr"));
        line("defaults\n mode http\n retries 0\n http-reuse always\n timeout queue 1ms");
        timeout("connect", parameters.durationMs("connect_timeout"));
        timeout("server", parameters.durationMs("first_byte_timeout"));
        timeout("client", parameters.durationMs("idle_send_timeout"));
        timeout("http-keep-alive", parameters.durationMs("timeout_idle"));
        timeout("http-request", parameters.durationMs("timeout_idle"));
        timeout("tunnel", parameters.durationMs("pipe_timeout"));
        // CacheService sets the size, which may exceed the range of total-max-size.
        line("cache " + CACHE + "\n total-max-size 1\n max-secondary-entries " + MAX_VARIANTS);
        line(
                "frontend varnish\n option accept-invalid-http-request\n http-request cache-use "
                        + CACHE
                        + "\n default_backend none");
    }

    private void bind(Listen listen) {
        String options =
                " name "
                        + listen.name()
                        + listen.options().stream()
                                .map(option -> " " + quoted(option))
                                .collect(Collectors.joining());
        if (listen.isUnix()) {
            line(" bind " + quoted(listen.endpoint()) + options);
        } else if (!listen.host().isEmpty()) {
            line(" bind " + listen.host() + ":" + listen.port() + options);
        } else {
            line(
                    " bind "
                            + (Files.exists(Path.of("/proc/net/if_inet6")) ? ":::%d v4v6" : ":%d")
                                    .formatted(listen.port())
                            + options);
        }
    }

    private void backend(String route, BackendSpec spec) {
        line("backend " + route);
        if (spec.timeouts().connectMs() > 0) {
            timeout("connect", spec.timeouts().connectMs());
        }
        String options =
                (spec.maxConnections() > 0 ? " maxconn " + spec.maxConnections() : "")
                        + List.of("", " send-proxy", " send-proxy-v2").get(spec.proxyVersion())
                        + (spec.probe() == null || spec.probe().threshold() == 0
                                ? ""
                                : check(spec.probe(), spec.hostHeader()));
        String host = requireNonNull(spec.host());
        String address =
                host.startsWith("/")
                        ? quoted(host)
                        : (host.contains(":") ? "[" + host + "]" : host) + ":" + spec.port();
        if (!usesDns(host)) {
            line(" server s1 " + address + options);
            return;
        }
        line(" retries 1\n option redispatch 1");
        for (String server : servers(spec)) {
            line(
                    " server %s %s resolvers default resolve-prefer ipv4 init-addr %s%s"
                            .formatted(
                                    server,
                                    address,
                                    server.equals("s1") ? "libc,none" : "none",
                                    options));
        }
    }

    /** Writes the check's rules and returns its server options. */
    private String check(BackendSpec.Probe probe, String host) {
        List<String> lines =
                probe.request().isEmpty()
                        ? List.of(
                                "GET " + probe.url() + " HTTP/1.1",
                                "Host: " + host,
                                "Connection: close")
                        : probe.request();
        line(
                " option tcp-check\n tcp-check send-binary "
                        + HexFormat.of()
                                .formatHex(
                                        (String.join("\r\n", lines) + "\r\n\r\n")
                                                .getBytes(ISO_8859_1)));
        line(" tcp-check expect rstring '^HTTP/[0-9.]+ +" + probe.expectedStatus() + "'");
        timeout("check", probe.timeoutMs());
        return " check inter %dms rise %d check-window %d %d"
                .formatted(
                        Math.max(1, probe.intervalMs()),
                        probe.threshold(),
                        probe.window(),
                        Math.clamp(probe.initial(), 0, Long.SIZE));
    }

    /**
     * Returns whether a host is a name that only DNS knows; the balancer's resolver does not read
     * /etc/hosts.
     */
    private static boolean usesDns(String host) {
        if (host.startsWith("/") || IpAddress.parse(host) != null) {
            return false;
        }
        try (Stream<String> lines = Files.lines(Path.of("/etc/hosts"), ISO_8859_1)) {
            return lines.flatMap(line -> Stream.of(line.replaceFirst("#.*", "").split("\\s+")))
                    .noneMatch(host::equalsIgnoreCase);
        } catch (IOException _) {
            return true;
        }
    }

    private void timeout(String name, long durationMs) {
        line(" timeout " + name + " " + Math.clamp(durationMs, 1, Integer.MAX_VALUE) + "ms");
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''").replace('\n', ' ') + "'";
    }

    private void line(String text) {
        out.append(text).append('\n');
    }
}
