package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Translator of the steps that a server applies to a request before any variable is read: header filtering and determining the client's address. */
final class Arrival {

    /** Maximum number of addresses examined, from the end of a header. */
    private static final int MAX_HOPS = 10;

    private static final String PROXIED_PORT = "var(txn.proxy_protocol_port)";

    private final SectionDraft rules;
    private final Findings findings;

    /** Whether any header name with characters other than letters, digits and hyphens may pass. */
    private final boolean oddNames;

    Arrival(SectionDraft rules, List<VirtualServer> servers, Findings findings) {
        this.rules = rules;
        this.findings = findings;
        this.oddNames = servers.stream().anyMatch(Arrival::hasOddNames);
    }

    private static boolean hasOddNames(VirtualServer server) {
        return server.level().isOn("underscores_in_headers", false)
                || !server.level().isOn("ignore_invalid_headers", true)
                || server.allLocations().stream()
                        .flatMap(each -> each.level().all("proxy_set_header").stream())
                        .anyMatch(header -> !header.text(0).matches("[A-Za-z0-9-]+"));
    }

    /** Enables the header name option if possible. It is cheaper than a rule, but applies to all servers and to the headers that they set. */
    void begin(Word at, Variables variables) {
        if (oddNames) {
            variables.readUnderscores();
        } else {
            rules.add(at, "option", "http-restrict-req-hdr-names", "delete");
        }
    }

    /** Saves the addresses of a PROXY header and restores the connection's own. Any client can send the header, so it is trusted only through {@code set_real_ip_from}. @param phase the tokens that start each rule */
    static void doubtProxyHeader(SectionDraft rules, Word at, List<String> phase) {
        Guard told = Guard.ALWAYS.and("fc_rcvd_proxy");
        rules.add(told, at, rule(phase, "set-" + Variables.PROXIED, "src"));
        rules.add(told, at, rule(phase, "set-" + PROXIED_PORT, "src_port"));
        rules.add(told, at, rule(phase, "set-src", "fc_src"));
        rules.add(told, at, rule(phase, "set-src-port", "fc_src_port"));
    }

    void write(VirtualServer server, Guard guard) throws Refusal {
        Level level = server.level();
        if (oddNames && level.isOn("ignore_invalid_headers", true)) {
            String odd =
                    level.isOn("underscores_in_headers", false)
                            ? "[^A-Za-z0-9_-]"
                            : "[^A-Za-z0-9-]";
            rules.add(guard, server.at(), "http-request", "del-header", odd, "-m", "reg");
        }
        if (!server.name().isEmpty()) {
            Guard nameless = guard.andNot("var(txn.host)", "-m", "found");
            rules.add(
                    nameless,
                    server.at(),
                    "http-request",
                    "set-var-fmt(txn.host)",
                    Text.literal(server.name()));
        }
        String header = level.value("real_ip_header").map(Word::text).orElse("X-Real-IP");
        if (header.equals("proxy_protocol")) {
            believeProxyHeader(level, guard, rules, List.of("http-request"));
        } else {
            believeField(level, guard, header);
        }
    }

    /** Writes {@code set_real_ip_from} for the PROXY protocol: a trusted peer's header supplies the client's address. */
    static void believeProxyHeader(
            Level level, Guard guard, SectionDraft rules, List<String> phase) {
        List<Directive> trusted = level.all("set_real_ip_from");
        for (String[] family : isTrusted(trusted, "fc_src")) {
            Guard believed = guard.and(Variables.PROXIED, "-m", "found").and(family);
            Word at = trusted.getFirst().at(0);
            rules.add(believed, at, rule(phase, "set-src", Variables.PROXIED));
            rules.add(believed, at, rule(phase, "set-src-port", PROXIED_PORT));
        }
    }

    /** Writes {@code set_real_ip_from} for a request header. */
    private void believeField(Level level, Guard guard, String header) throws Refusal {
        List<Directive> trusted = level.all("set_real_ip_from");
        for (Directive each : trusted) {
            if (each.at(0).is("unix:")) {
                throw findings.refuse(
                        each.at(0),
                        "only addresses can be trusted",
                        "listen at 127.0.0.1, and trust that");
            }
        }
        Guard believed = guard;
        int hops = level.isOn("real_ip_recursive", false) ? MAX_HOPS : 1;
        for (int hop = 1; hop <= hops; hop++) {
            String address = hop(header, hop);
            believed = believed.and(address, "-m", "found");
            for (String[] family : isTrusted(trusted, "src")) {
                Word at = trusted.getFirst().at(0);
                rules.add(believed.and(family), at, "http-request", "set-src", address);
            }
        }
    }

    /** Returns one condition for each IP version that the lines use. */
    private static List<String[]> isTrusted(List<Directive> trusted, String neighbour) {
        Map<String, List<String>> networks = new LinkedHashMap<>();
        for (Directive each : trusted) {
            Word network = each.at(0);
            if (!network.is("unix:")) {
                networks.computeIfAbsent(
                                Access.ofFamily(neighbour, network),
                                sample -> new ArrayList<>(List.of(sample, "-m", "ip")))
                        .add(Access.network(network));
            }
        }
        return networks.values().stream().map(each -> each.toArray(String[]::new)).toList();
    }

    private static String[] rule(List<String> phase, String action, String argument) {
        return Stream.concat(phase.stream(), Stream.of(action, argument)).toArray(String[]::new);
    }

    /** Returns the sample for one hop. Avoids req.hdr_ip, where a quote from the client would hide what trusted peers append. */
    private static String hop(String header, int number) {
        String list =
                header.equalsIgnoreCase("x-forwarded-for") ? "req.fhdr_list(%s)" : "req.fhdr(%s,1)";
        return list.formatted(header) + ",ip_hop(" + number + ")";
    }
}
