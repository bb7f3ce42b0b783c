package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.List;

/**
 * A {@code listen} line.
 *
 * @param address in HAProxy's syntax: {@code *:80}, {@code 127.0.0.1:80}, {@code [::]:80}, {@code
 *     unix@/path}
 * @param options additional tokens for the {@code bind} line
 */
record Listen(
        ConfigToken at,
        String address,
        boolean isDefault,
        boolean tls,
        boolean http2,
        List<String> options) {

    private static final List<String> KNOWN =
            List.of(
                    "default_server",
                    "ssl",
                    "http2",
                    "proxy_protocol",
                    "reuseport",
                    "bind",
                    "deferred",
                    "backlog=",
                    "ipv6only=",
                    "fastopen=",
                    "so_keepalive=",
                    "rcvbuf=",
                    "sndbuf=",
                    "setfib=",
                    "accept_filter=");

    Listen {
        options = List.copyOf(options);
    }

    /** Returns the default for a server without {@code listen}. */
    static Listen standard(ConfigToken at) {
        return new Listen(at, "*:80", false, false, false, List.of());
    }

    Listen withTls() {
        return new Listen(at, address, isDefault, true, http2, options);
    }

    boolean hasProxyHeader() {
        return options.contains("accept-proxy");
    }

    /** Merges two lines for the same address: an option applies if any server sets it. */
    Listen with(Listen other) {
        List<String> all = new ArrayList<>(options);
        other.options.stream().filter(option -> !all.contains(option)).forEach(all::add);
        return new Listen(
                at,
                address,
                isDefault || other.isDefault,
                tls || other.tls,
                http2 || other.http2,
                all);
    }

    static Listen read(Directive directive, NginxDiagnostics findings) throws InvalidLineException {
        ConfigToken first = directive.at(0);
        String address = address(first, findings);
        List<String> options = new ArrayList<>();
        boolean v6 = address.startsWith("[");
        if (v6 && directive.arguments().stream().noneMatch(token -> token.is("ipv6only=off"))) {
            options.add("v6only");
        }
        boolean isDefault = false;
        boolean tls = false;
        boolean http2 = false;
        for (ConfigToken token : directive.arguments().subList(1, directive.arguments().size())) {
            String name = token.text().substring(0, token.text().indexOf('=') + 1);
            String value = token.text().substring(name.length());
            switch (name.isEmpty() ? value : name) {
                case "default_server", "default" -> isDefault = true;
                case "ssl" -> tls = true;
                case "http2" -> http2 = true;
                case "proxy_protocol" -> options.add("accept-proxy");
                case "deferred" -> options.add("defer-accept");
                case "backlog=" -> options.addAll(List.of("backlog", value));
                case "fastopen=" -> options.add("tfo");
                // Not needed: the event loops of the single process already share the port.
                case "reuseport", "bind", "ipv6only=" -> {}
                case "so_keepalive=", "rcvbuf=", "sndbuf=", "setfib=", "accept_filter=" ->
                        findings.notice(
                                token,
                                "'%s' has no effect: the system default applies".formatted(token));
                case "udp", "quic" ->
                        throw findings.refuse(
                                token,
                                "only TCP is served",
                                "remove this line; a virtual_server of keepalived.conf balances UDP");
                default -> throw findings.unknown(token, "parameter of listen", value, KNOWN);
            }
        }
        return new Listen(first, address, isDefault, tls, http2, options);
    }

    private static String address(ConfigToken token, NginxDiagnostics findings)
            throws InvalidLineException {
        String text = token.text();
        if (text.startsWith("unix:")) {
            return "unix@" + text.substring(5);
        }
        if (text.matches("\\d+")) {
            return "*:" + Quantities.number(token, text, 1, 65_535, findings);
        }
        int colon = text.lastIndexOf(':');
        boolean port = colon >= 0 && !text.endsWith("]");
        if (port) {
            Quantities.number(token, text.substring(colon + 1), 1, 65_535, findings);
        }
        String whole = port ? text : text + ":80";
        return whole.startsWith("0.0.0.0:") ? "*" + whole.substring(7) : whole;
    }
}
