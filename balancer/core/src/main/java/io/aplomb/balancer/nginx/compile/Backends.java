package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.haproxy.syntax.Section;
import io.aplomb.balancer.haproxy.syntax.SectionKind;
import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Generator of backend sections: one per upstream, plus one for each additional combination of settings (timeouts, TLS, retries) with which locations use it. */
final class Backends {

    private static final int DNS_PORT = 53;

    private final Map<String, Upstream> upstreams;
    private final Set<String> taken;
    private final Findings findings;
    private final Map<List<List<String>>, String> suffixes = new LinkedHashMap<>();
    private final Map<String, Section> sections = new LinkedHashMap<>();

    /** Creates a generator. @param taken the names of other sections, since {@code http} and {@code stream} have separate upstreams */
    Backends(Map<String, Upstream> upstreams, Set<String> taken, Findings findings) {
        this.taken = taken;
        this.upstreams = upstreams;
        this.findings = findings;
    }

    List<Section> sections() {
        return List.copyOf(sections.values());
    }

    Map<String, Upstream> upstreams() {
        return upstreams;
    }

    /** Returns the name of the backend for an upstream with these settings, creating it if necessary. */
    String use(Upstream upstream, Treatment wanted) {
        Treatment treatment = upstream.idleConnections() > 0 ? wanted : wanted.withoutConnections();
        return make(upstream, treatment);
    }

    /** Creates a backend that applies these rules to mirrored requests, and returns its name. */
    String forCopies(Upstream upstream, Treatment treatment, SectionDraft rules) {
        String name = name(upstream) + "~mirror" + sections.size();
        sections.put(name, section(name, upstream, treatment, rules));
        return name;
    }

    private String make(Upstream upstream, Treatment treatment) {
        String wanted = name(upstream) + suffix(treatment);
        String name = taken.contains(wanted) ? wanted + "~stream" : wanted;
        sections.computeIfAbsent(
                name,
                _ ->
                        section(
                                name,
                                upstream,
                                treatment,
                                new SectionDraft(SectionKind.BACKEND, upstream.at(), name)));
        return name;
    }

    /** Creates a backend for every upstream, for selection by name at run time. @return the suffix that follows the upstream's name in the backend's name */
    String useAll(Treatment treatment) {
        upstreams.values().forEach(each -> make(each, treatment));
        return suffix(treatment);
    }

    private static String name(Upstream upstream) {
        return upstream.name().replaceAll("[^A-Za-z0-9_.:-]", "_");
    }

    private String suffix(Treatment treatment) {
        return suffixes.computeIfAbsent(
                treatment.key(), _ -> suffixes.isEmpty() ? "" : "~" + (suffixes.size() + 1));
    }

    private Section section(
            String name, Upstream upstream, Treatment treatment, SectionDraft rules) {
        Word at = upstream.at();
        SectionDraft section = new SectionDraft(SectionKind.BACKEND, at, name);
        section.append(rules);
        treatment.lines().forEach(line -> section.add(at, line));
        upstream.balancing().forEach(line -> section.add(at, line));
        section.add(
                at, "retries", Integer.toString(treatment.tries(upstream.servers().size()) - 1));
        if (upstream.idleConnections() > 0 && treatment.keepsConnections()) {
            section.add(at, "option", "http-keep-alive").add(at, "http-reuse", "always");
        } else if (treatment.http()) {
            section.add(at, "option", "http-server-close");
        }
        for (Upstream.Member server : upstream.servers()) {
            List<String> words = new ArrayList<>(List.of("server"));
            words.addAll(server.words());
            words.addAll(treatment.serverOptionsIn(upstream));
            if (upstream.servers().size() > 1) {
                words.addAll(server.patience());
            }
            if (upstream.idleConnections() > 0) {
                words.add("pool-max-conn");
                words.add(Integer.toString(upstream.idleConnections()));
            }
            section.add(server.at(), words);
        }
        return section.build();
    }

    /** Returns an upstream for a server named through a variable. nginx starts even if the name does not resolve and then uses its {@code resolver}, which is why sites use this form. */
    Upstream lookedUp(Upstream server, Level level) {
        String address = server.name();
        if (address.matches("[0-9.:]+|\\[.*|unix@.*")) {
            return server;
        }
        List<String> words = new ArrayList<>(List.of(address, address, "init-addr", "libc,none"));
        level.one("resolver")
                .ifPresent(
                        line ->
                                words.addAll(
                                        List.of(
                                                "resolvers",
                                                resolver(line),
                                                "resolve-prefer",
                                                "ipv4")));
        Upstream.Member only = new Upstream.Member(server.at(), words, List.of());
        return new Upstream(server.at(), address, List.of(only), List.of(), null, 0);
    }

    /** Creates the resolvers section for a {@code resolver} line and returns its name. */
    private String resolver(Directive line) {
        List<String> asked =
                line.arguments().stream()
                        .map(Word::text)
                        .filter(word -> !word.contains("="))
                        .toList();
        String name = "resolver-" + String.join("-", asked).replaceAll("[^A-Za-z0-9_.:-]", "");
        SectionDraft section = new SectionDraft(SectionKind.RESOLVERS, line.name(), name);
        for (int i = 0; i < asked.size(); i++) {
            section.add(
                    line.name(), "nameserver", "n" + i, Upstream.address(asked.get(i), DNS_PORT));
        }
        sections.putIfAbsent("resolvers " + name, section.build());
        return name;
    }

    /** Returns the upstream with this name or, if there is none, treats the name as a single server. */
    Upstream named(Word at, String name, int defaultPort) throws Refusal {
        Upstream known = upstreams.get(name);
        if (known != null) {
            return known;
        }
        if (name.isEmpty()) {
            throw findings.refuse(at, "no server is named", "write: proxy_pass http://NAME;");
        }
        return Upstream.of(at, Upstream.address(name, defaultPort));
    }
}
