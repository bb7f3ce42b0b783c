package io.aplomb.formats.nginx.compile;

import io.aplomb.formats.nginx.syntax.Directive;
import io.aplomb.formats.text.Refusal;
import io.aplomb.formats.text.Word;
import java.util.ArrayList;
import java.util.List;

/**
 * What a server does to a request before any variable is read: which headers count, and whose
 * request it is.
 */
final class Arrival {

    /** Addresses of a header that are looked at, from its end; as far as a sample reaches. */
    private static final int MAX_HOPS = 10;

    private final SectionDraft rules;
    private final Findings findings;

    /** Whether any header with more than letters, digits and - in its name may go on. */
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

    /**
     * The option costs less than a rule, but it is for all servers and for headers they set too.
     */
    void begin(Word at, Variables variables) {
        if (oddNames) {
            variables.readUnderscores();
        } else {
            rules.add(at, "option", "http-restrict-req-hdr-names", "delete");
        }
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
        realAddress(level, guard);
    }

    /** {@code set_real_ip_from}: a neighbour that is trusted says who the client is. */
    private void realAddress(Level level, Guard guard) throws Refusal {
        List<Directive> trusted = level.all("set_real_ip_from");
        String header = level.value("real_ip_header").map(Word::text).orElse("X-Real-IP");
        // The address of the PROXY protocol is the client's wherever 'listen' asks for it.
        if (trusted.isEmpty() || header.equals("proxy_protocol")) {
            return;
        }
        Word at = trusted.getFirst().at(0);
        List<String> networks = new ArrayList<>(List.of("src"));
        for (Directive each : trusted) {
            if (each.at(0).is("unix:")) {
                throw findings.refuse(
                        each.at(0),
                        "only addresses can be trusted",
                        "listen at 127.0.0.1, and trust that");
            }
            networks.add(Access.network(each.at(0)));
        }
        Guard believed = guard;
        int hops = level.isOn("real_ip_recursive", false) ? MAX_HOPS : 1;
        for (int hop = 1; hop <= hops; hop++) {
            String address = "req.hdr_ip(%s,-%d)".formatted(header, hop);
            believed = believed.and(address, "-m", "found");
            rules.add(
                    believed.and(networks.toArray(String[]::new)),
                    at,
                    "http-request",
                    "set-src",
                    address);
        }
    }
}
