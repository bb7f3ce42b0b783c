package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.haproxy.compile.FileResolver;
import io.aplomb.balancer.haproxy.syntax.Section;
import io.aplomb.balancer.haproxy.syntax.SectionKind;
import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Translator of the {@code stream} block, which proxies TCP connections. */
final class StreamBlock {

    private static final long PREREAD_TIMEOUT_MS = 30_000;
    private static final List<String> PHASE = List.of("tcp-request", "content");

    private final Level level;
    private final Scopes scopes;
    private final NginxDiagnostics findings;

    StreamBlock(Level level, Scopes scopes, NginxDiagnostics findings) {
        this.level = level;
        this.scopes = scopes;
        this.findings = findings;
    }

    /**
     * Returns the generated sections.
     *
     * @param taken the names of existing sections
     */
    List<Section> sections(Set<String> taken, FileResolver files) {
        Backends backends =
                new Backends(HttpBlock.upstreams(level, findings), taken, files, findings);
        List<Section> sections = new ArrayList<>();
        for (Directive each : level.own()) {
            if (each.is("server")) {
                findings.each(() -> sections.add(server(each, backends)));
            }
        }
        sections.addAll(backends.sections());
        return sections;
    }

    private Section server(Directive block, Backends backends) throws InvalidLineException {
        Level inside = level.inside(block);
        Directive pass = inside.one("proxy_pass").orElse(null);
        List<Directive> listens = inside.all("listen");
        if (pass == null || listens.isEmpty()) {
            throw findings.refuse(
                    block.name(),
                    "a server of 'stream' needs 'listen' and 'proxy_pass'",
                    "write: listen PORT; proxy_pass NAME;");
        }
        ConfigToken at = pass.at(0);
        Listen first = Listen.read(listens.getFirst(), findings);
        String name = "nginx-stream" + first.address().replaceAll("[^A-Za-z0-9_.:-]", "");
        SectionDraft section = new SectionDraft(SectionKind.FRONTEND, block.name(), name);
        section.add(at, "mode", "tcp");
        // nginx has one idle timeout for the whole session, in both directions.
        long idleMs = inside.timeMs("proxy_timeout", 600_000, findings);
        section.add(at, "timeout", "client", idleMs + "ms");
        boolean proxied = false;
        for (Directive each : listens) {
            Listen listen = Listen.read(each, findings);
            List<String> bind = new ArrayList<>(List.of("bind", listen.address()));
            bind.addAll(listen.options());
            if (listen.tls()) {
                throw findings.refuse(
                        listen.at(),
                        "TLS termination is not supported in 'stream'",
                        "pass TLS through, or use 'http'");
            }
            section.add(listen.at(), bind);
            proxied |= listen.hasProxyHeader();
        }
        if (proxied) {
            RequestPreprocessing.distrustProxyHeader(section, at, PHASE);
            RequestPreprocessing.trustProxyHeader(inside, RuleCondition.ALWAYS, section, PHASE);
        }
        if (inside.isOn("proxy_protocol", false)) {
            // Send servers the socket's local address, not the one from a PROXY header or the
            // packet filter.
            section.add(at, "tcp-request", "content", "set-dst", "so_addr");
            section.add(at, "tcp-request", "content", "set-dst-port", "so_port");
        }
        scopes.of(name, "", inside).finish(route(inside, at, section, backends));
        return section.build();
    }

    /** Writes the rules that choose a backend, and returns their variables. */
    private Interpolator route(
            Level inside, ConfigToken at, SectionDraft section, Backends backends)
            throws InvalidLineException {
        for (AccessRules.Denial each : AccessRules.denials(inside, RuleCondition.ALWAYS)) {
            section.add(each.guard(), each.at(), "tcp-request", "content", "reject");
        }
        if (inside.isOn("ssl_preread", false)) {
            long waitMs = inside.timeMs("preread_timeout", PREREAD_TIMEOUT_MS, findings);
            section.add(at, "tcp-request", "inspect-delay", waitMs + "ms");
            // The condition stays undecided until the hello is complete, which delays all later
            // rules.
            section.add(
                    RuleCondition.ALWAYS.and("req.ssl_hello_type", "1"),
                    at,
                    "tcp-request",
                    "content",
                    "set-var(txn.hello)",
                    "int(1)");
        }
        Interpolator text =
                new Interpolator(new Variables(section, PHASE, Maps.of(level), findings), Map.of());

        List<Destinations.Destination> all = Destinations.ofStream(at, inside, text, findings);
        UpstreamSettings settings = UpstreamSettings.ofStream(inside, findings);
        for (Destinations.Destination each : all) {
            Upstream upstream = backends.named(at, each.address(), 0);
            ConfigToken key = upstream.hashKey();
            if (key != null) {
                section.add(
                        each.guard(),
                        at,
                        "tcp-request",
                        "content",
                        "set-var-fmt(txn.hash_key)",
                        text.format(key));
            }
            String backend = backends.use(upstream, settings);
            section.add(
                    each.guard(),
                    at,
                    each.guard().equals(RuleCondition.ALWAYS) ? "default_backend" : "use_backend",
                    backend);
        }
        return text;
    }
}
