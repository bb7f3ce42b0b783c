package io.aplomb.formats.nginx.compile;

import io.aplomb.formats.haproxy.syntax.Section;
import io.aplomb.formats.haproxy.syntax.SectionKind;
import io.aplomb.formats.text.Refusal;
import io.aplomb.formats.text.Word;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The backends: one for each upstream, and one more for each further way in which locations want it
 * treated (timeouts, TLS, when the next server is tried).
 */
final class Backends {

    private final Map<String, Upstream> upstreams;
    private final Findings findings;
    private final Map<List<List<String>>, String> suffixes = new LinkedHashMap<>();
    private final Map<String, Section> sections = new LinkedHashMap<>();

    Backends(Map<String, Upstream> upstreams, Findings findings) {
        this.upstreams = upstreams;
        this.findings = findings;
    }

    List<Section> sections() {
        return List.copyOf(sections.values());
    }

    Map<String, Upstream> upstreams() {
        return upstreams;
    }

    /** The name of the backend for an upstream treated as a location wants it. */
    String use(Upstream upstream, Treatment wanted) {
        Treatment treatment = upstream.idleConnections() > 0 ? wanted : wanted.withoutConnections();
        return make(upstream, treatment);
    }

    /** The name of a new backend, for copies of requests, which pass these rules. */
    String forCopies(Upstream upstream, Treatment treatment, SectionDraft rules) {
        String name = name(upstream) + "~mirror" + sections.size();
        sections.put(name, section(name, upstream, treatment, rules));
        return name;
    }

    private String make(Upstream upstream, Treatment treatment) {
        String name = name(upstream) + suffix(treatment);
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

    /**
     * Makes a backend of each upstream, for a choice by name.
     *
     * @return what follows the upstream's name in that of the backend
     */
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

    /** The upstream of that name; else the name is that of a server. */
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
