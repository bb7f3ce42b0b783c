package io.aplomb.platform.compile;

import io.aplomb.base.net.IpNetwork;
import io.aplomb.platform.model.ClientPolicy;
import io.aplomb.platform.model.Isolation;
import io.aplomb.platform.model.Platform;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The generator of the entry's rules that identify a client and apply its limits. */
record ClientRules(Platform platform) {
    /** The trusted proxies that a request can pass in a row. Each takes one rule. */
    private static final int MAX_HOPS = 3;

    /** One subscriber usually has a whole IPv6 network of this size. */
    private static final String ADDRESS = "src,ipmask(32,64)";

    /** The condition that a trusted proxy has received the request through HTTPS. */
    private static final String PROXIED_HTTPS = "{ var(txn.proxied_https) -m found }";

    /**
     * Returns the rules. They must precede those that use {@code src} or remove forwarding fields.
     */
    List<String> lines() {
        ClientPolicy policy = policy();
        List<String> lines = connectionLines(true);
        if (hasProxies()) {
            lines.addAll(forwardedClient());
        }
        lines.addAll(stagingLines("http-request deny"));
        String unlessProxy = unlessProxy(true);
        if (policy.requests() > 0) {
            lines.add("http-request track-sc1 " + ADDRESS + ",concat(/requests)" + unlessProxy);
            lines.add(
                    "http-request deny deny_status 429 if { sc1_conn_cur gt %d }"
                            .formatted(policy.requests()));
        }
        if (policy.minBodyRate() > 0) {
            // The rate also applies to the response, so downloads and WebSockets are left out.
            lines.add(
                    "http-request set-min-rate %d grace 20s if { req.has_body }"
                            .formatted(policy.minBodyRate()));
        }
        return lines;
    }

    private List<String> connectionLines(boolean http) {
        ClientPolicy policy = policy();
        List<String> lines = new ArrayList<>();
        if (http || policy.proxyProtocol()) {
            policy.trustedProxies()
                    .forEach(network -> lines.add("acl trusted.proxy src " + network));
        }
        if (policy.proxyProtocol()) {
            // The machines check each other's entries, and can be in the network of the proxies.
            platform.machines().values().forEach(own -> lines.add("acl own.machine src " + own));
            lines.add("tcp-request connection expect-proxy layer4 if trusted.proxy !own.machine");
        }
        if (policy.connections() > 0 || (http && policy.requests() > 0)) {
            // One table has both counts, because a second would need a backend, which the status
            // would list.
            lines.add("stick-table type string len 48 size 100k expire 1s store conn_cur");
        }
        if (policy.connections() > 0) {
            // The rules of a session follow the PROXY header.
            String rule = "tcp-request " + (policy.proxyProtocol() ? "session" : "connection");
            lines.add(rule + " track-sc0 " + ADDRESS + unlessProxy(http));
            lines.add(rule + " reject if { sc0_conn_cur gt %d }".formatted(policy.connections()));
        }
        return lines;
    }

    /** Returns the rules with which a staging platform refuses all other clients than its own. */
    private List<String> stagingLines(String refusal) {
        List<String> lines = new ArrayList<>();
        for (List<IpNetwork> clients :
                platform.staging().flatMap(Isolation::clients).stream().toList()) {
            Stream.concat(
                            new Destinations(platform).own().stream(),
                            clients.stream().map(IpNetwork::toString))
                    .forEach(client ->
                            lines.add(
                                    "acl %s src %s"
                                            .formatted(BalancerFile.STAGING_CLIENT, client)));
            lines.add(refusal + " unless " + BalancerFile.STAGING_CLIENT);
        }
        return lines;
    }

    private String unlessProxy(boolean http) {
        return http && hasProxies() ? " unless trusted.proxy" : "";
    }

    private ClientPolicy policy() {
        return platform.entry().clients();
    }

    /** Returns the rule that keeps slow clients from occupying the servers of a backend. */
    String buffering() {
        return "http-request set-buffering on"
                + policy().uploadSpace().map(size -> " max-space " + mebibytes(size)).orElse("");
    }

    private static int mebibytes(String size) {
        return Integer.parseInt(size, 0, size.length() - 1, 10) * (size.endsWith("G") ? 1024 : 1);
    }

    /** Returns the rules of a port that carries no HTTP, which limit only the connections. */
    List<String> tcpLines() {
        List<String> lines = connectionLines(false);
        lines.addAll(stagingLines("tcp-request session reject"));
        return lines;
    }

    /** Returns the condition that the client has not used HTTPS, in an entry that has TLS. */
    String usedHttp() {
        return hasProxies() ? "!{ ssl_fc } !" + PROXIED_HTTPS : "!{ ssl_fc }";
    }

    /** Returns the rules that pass a trusted proxy's scheme on, after the entry has set its own. */
    List<String> proxiedScheme() {
        return hasProxies()
                ? List.of("http-request set-header X-Forwarded-Proto https if " + PROXIED_HTTPS)
                : List.of();
    }

    /** Returns the end of the rule that sets the scheme again behind a VCL program. */
    String unlessProxiedScheme() {
        return hasProxies() ? " unless { req.fhdr(x-forwarded-proto) -m str https }" : "";
    }

    private boolean hasProxies() {
        return policy().hasForwardingProxies();
    }

    /**
     * The list is read from its end, up to the first item that is not a trusted address. The client
     * can have written all before that.
     */
    private static List<String> forwardedClient() {
        List<String> lines = new ArrayList<>();
        lines.add(
                "http-request set-var(txn.proxied_https) int(1) if trusted.proxy { req.hdr(x-forwarded-proto,-1) -i https }");
        StringBuilder condition = new StringBuilder("trusted.proxy");
        for (int hop = 1; hop <= MAX_HOPS; hop++) {
            String address = "req.fhdr_list(x-forwarded-for),ip_hop(%d)".formatted(hop);
            lines.add("http-request set-src %s if %s".formatted(address, condition));
            condition.append(" { %s -m found }".formatted(address));
        }
        return lines;
    }
}
