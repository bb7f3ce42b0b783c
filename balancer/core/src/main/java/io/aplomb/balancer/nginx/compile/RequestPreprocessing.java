package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Translator of the steps that a server applies to a request before any variable is read: header
 * filtering and determining the client's address.
 */
final class RequestPreprocessing {

    /** Maximum number of addresses examined, from the end of a header. */
    private static final int MAX_HOPS = 10;

    /** The variable that is set once the client's address has been replaced. */
    static final String REAL_ADDRESS = "txn.real_address";

    private static final List<String> REAL_IP =
            List.of("set_real_ip_from", "real_ip_header", "real_ip_recursive");
    private static final String PROXIED_PORT = "var(txn.proxy_protocol_port)";

    private final SectionDraft rules;
    private final NginxDiagnostics findings;

    /** Whether any header name with characters other than letters, digits and hyphens may pass. */
    private final boolean allowsUnusualNames;

    RequestPreprocessing(
            SectionDraft rules, List<VirtualServer> servers, NginxDiagnostics findings) {
        this.rules = rules;
        this.findings = findings;
        this.allowsUnusualNames = servers.stream().anyMatch(RequestPreprocessing::hasUnusualNames);
    }

    private static boolean hasUnusualNames(VirtualServer server) {
        return server.level().isOn("underscores_in_headers", false)
                || !server.level().isOn("ignore_invalid_headers", true)
                || server.allLocations().stream()
                        .flatMap(each -> each.level().all("proxy_set_header").stream())
                        .anyMatch(header -> !header.text(0).matches("[A-Za-z0-9-]+"));
    }

    /**
     * Enables the header name option if possible. It is cheaper than a rule, but applies to all
     * servers and to the headers that they set.
     */
    void configureHeaderNames(ConfigToken at, Variables variables) {
        if (allowsUnusualNames) {
            variables.readUnderscores();
        } else {
            rules.add(at, "option", "http-restrict-req-hdr-names", "delete");
        }
    }

    /**
     * Saves the addresses of a PROXY header and restores the connection's own. Any client can send
     * the header, so it is trusted only through {@code set_real_ip_from}.
     *
     * @param phase the tokens that start each rule
     */
    static void distrustProxyHeader(SectionDraft rules, ConfigToken at, List<String> phase) {
        RuleCondition proxied = RuleCondition.ALWAYS.and("fc_rcvd_proxy");
        rules.add(proxied, at, rule(phase, "set-" + Variables.PROXIED, "src"));
        rules.add(proxied, at, rule(phase, "set-" + PROXIED_PORT, "src_port"));
        rules.add(proxied, at, rule(phase, "set-src", "fc_src"));
        rules.add(proxied, at, rule(phase, "set-src-port", "fc_src_port"));
    }

    void write(VirtualServer server, RuleCondition guard) throws InvalidLineException {
        Level level = server.level();
        if (allowsUnusualNames && level.isOn("ignore_invalid_headers", true)) {
            String invalidName =
                    level.isOn("underscores_in_headers", false)
                            ? "[^A-Za-z0-9_-]"
                            : "[^A-Za-z0-9-]";
            rules.add(guard, server.at(), "http-request", "del-header", invalidName, "-m", "reg");
        }
        if (!server.name().isEmpty()) {
            RuleCondition nameless = guard.andNot("var(txn.host)", "-m", "found");
            rules.add(
                    nameless,
                    server.at(),
                    "http-request",
                    "set-var-fmt(txn.host)",
                    Interpolator.literal(server.name()));
        }
        replaceAddress(level, guard);
        if (server.allLocations().stream().anyMatch(each -> hasOwnRealIp(server, each))) {
            recordReplacement(level, guard, server.at());
        }
    }

    /**
     * Writes a location's own {@code real_ip} directives. As in nginx, they apply after its
     * rewriting, unless the address has been replaced already.
     */
    void write(VirtualServer server, Location location, RuleCondition guard)
            throws InvalidLineException {
        if (hasOwnRealIp(server, location)) {
            replaceAddress(
                    location.level(), guard.andNot("var(" + REAL_ADDRESS + ")", "-m", "found"));
            recordReplacement(location.level(), guard, location.at());
        }
    }

    private static boolean hasOwnRealIp(VirtualServer server, Location location) {
        return REAL_IP.stream()
                .anyMatch(name -> !location.level().all(name).equals(server.level().all(name)));
    }

    private void recordReplacement(Level level, RuleCondition guard, ConfigToken at) {
        String address =
                header(level).equals("proxy_protocol") ? Variables.PROXIED : hop(header(level), 1);
        for (String[] family : isTrusted(level.all("set_real_ip_from"), "fc_src")) {
            rules.add(
                    guard.and(address, "-m", "found").and(family),
                    at,
                    "http-request",
                    "set-var(" + REAL_ADDRESS + ")",
                    "int(1)");
        }
    }

    private static String header(Level level) {
        return level.value("real_ip_header").map(ConfigToken::text).orElse("X-Real-IP");
    }

    private void replaceAddress(Level level, RuleCondition guard) throws InvalidLineException {
        String header = header(level);
        if (header.equals("proxy_protocol")) {
            trustProxyHeader(level, guard, rules, List.of("http-request"));
        } else {
            trustHeader(level, guard, header);
        }
    }

    /**
     * Writes {@code set_real_ip_from} for the PROXY protocol: a trusted peer's header supplies the
     * client's address.
     */
    static void trustProxyHeader(
            Level level, RuleCondition guard, SectionDraft rules, List<String> phase) {
        List<Directive> trusted = level.all("set_real_ip_from");
        for (String[] family : isTrusted(trusted, "fc_src")) {
            RuleCondition accepted = guard.and(Variables.PROXIED, "-m", "found").and(family);
            ConfigToken at = trusted.getFirst().at(0);
            rules.add(accepted, at, rule(phase, "set-src", Variables.PROXIED));
            rules.add(accepted, at, rule(phase, "set-src-port", PROXIED_PORT));
        }
    }

    /** Writes {@code set_real_ip_from} for a request header. */
    private void trustHeader(Level level, RuleCondition guard, String header)
            throws InvalidLineException {
        List<Directive> trusted = level.all("set_real_ip_from");
        for (Directive each : trusted) {
            if (each.at(0).is("unix:")) {
                throw findings.refuse(
                        each.at(0),
                        "only addresses can be trusted",
                        "listen at 127.0.0.1, and trust that");
            }
        }
        RuleCondition accepted = guard;
        int hops = level.isOn("real_ip_recursive", false) ? MAX_HOPS : 1;
        for (int hop = 1; hop <= hops; hop++) {
            String address = hop(header, hop);
            accepted = accepted.and(address, "-m", "found");
            for (String[] family : isTrusted(trusted, "src")) {
                ConfigToken at = trusted.getFirst().at(0);
                rules.add(accepted.and(family), at, "http-request", "set-src", address);
            }
        }
    }

    /** Returns one condition for each IP version that the lines use. */
    private static List<String[]> isTrusted(List<Directive> trusted, String peer) {
        Map<String, List<String>> networks = new LinkedHashMap<>();
        for (Directive each : trusted) {
            ConfigToken network = each.at(0);
            if (!network.is("unix:")) {
                networks.computeIfAbsent(
                                AccessRules.ofFamily(peer, network),
                                sample -> new ArrayList<>(List.of(sample, "-m", "ip")))
                        .add(AccessRules.network(network));
            }
        }
        return networks.values().stream().map(each -> each.toArray(String[]::new)).toList();
    }

    private static String[] rule(List<String> phase, String action, String argument) {
        return Stream.concat(phase.stream(), Stream.of(action, argument)).toArray(String[]::new);
    }

    /**
     * Returns the sample for one hop. Avoids req.hdr_ip, where a quote from the client would hide
     * what trusted peers append.
     */
    private static String hop(String header, int number) {
        String list =
                header.equalsIgnoreCase("x-forwarded-for") ? "req.fhdr_list(%s)" : "req.fhdr(%s,1)";
        return list.formatted(header) + ",ip_hop(" + number + ")";
    }
}
