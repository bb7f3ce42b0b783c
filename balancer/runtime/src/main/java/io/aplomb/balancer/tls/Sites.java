package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.TlsServer;
import io.aplomb.balancer.model.TlsTuning;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The sites of one {@code bind} line and the choice among them (manual 5.1 "crt", "crt-list"): by
 * exact name, then by a wildcard of one label, ECDSA first for clients that can use it. Other names
 * get a generated certificate, or the first one unless {@code strict-sni}. Any thread.
 */
final class Sites {

    private final Map<Site.Plan, Site> byPlan = new HashMap<>();
    private final Map<String, List<Named>> byName = new HashMap<>();
    private final List<Site> defaults = new ArrayList<>();
    private final boolean strict;
    private final @Nullable GeneratedCertificates generated;

    /** Files have changed at run time, so that not all its clients came in on the same terms. */
    private final boolean termsChanged;

    private record Named(Site site, List<String> filters) {}

    /** What a handshake asks of a client. */
    private record Terms(
            TlsServer.ClientVerification clients, TlsServer.Negotiation negotiation, Trust trust) {
        static Terms of(Site site) {
            Site.Plan plan = site.plan();
            return new Terms(
                    plan.settings().clients(), plan.settings().negotiation(), plan.trust());
        }
    }

    /**
     * @param former of the same line before files changed: sites that stay keep their sessions
     */
    Sites(
            TlsServer settings,
            TlsFiles files,
            TlsTuning tuning,
            @Nullable TicketKeys keys,
            @Nullable Sites former)
            throws IOException, GeneralSecurityException {
        strict = settings.strictSni();
        for (CertificateList.Entry entry : files.entries(settings)) {
            add(siteOf(files.plan(settings, entry), tuning, keys, former), entry.filters());
        }
        // The versions on a line of a list hold for its names only, as in HAProxy.
        for (int i = 0; i < defaults.size() && !strict; i++) {
            Site.Plan plan = defaults.get(i).plan().withVersionsOf(settings.negotiation());
            defaults.set(i, siteOf(plan, tuning, keys, former));
        }
        if (defaults.isEmpty() && !strict) {
            throw new GeneralSecurityException("no certificate: 'ssl' needs 'crt FILE'");
        }
        termsChanged = former != null && !admitsAs(former);
        if (former != null && former.generated != null && former.defaults.equals(defaults)) {
            generated = former.generated;
        } else if (settings.signer() == null || defaults.isEmpty()) {
            generated = null;
        } else {
            PemBundle signer =
                    former == null || former.generated == null
                            ? SignerFile.read(settings.signer())
                            : former.generated.signer();
            generated =
                    new GeneratedCertificates(
                            signer, defaults.getFirst(), tuning.generatedCertificates());
        }
    }

    private Site siteOf(
            Site.Plan plan, TlsTuning tuning, @Nullable TicketKeys keys, @Nullable Sites former)
            throws IOException, GeneralSecurityException {
        Site known = byPlan.getOrDefault(plan, former == null ? null : former.byPlan.get(plan));
        Site site = known == null ? new Site(plan, tuning, keys) : known;
        byPlan.put(plan, site);
        return site;
    }

    private void add(Site site, List<String> filters) {
        List<String> own = CertificateNames.hosts(site.certificate());
        Named named =
                new Named(
                        site,
                        filters.stream().map(filter -> filter.toLowerCase(Locale.ROOT)).toList());
        for (String name : filters.isEmpty() ? own : named.filters) {
            if (!name.startsWith("!")) {
                byName.computeIfAbsent(name, _ -> new ArrayList<>()).add(named);
            }
        }
        // The first certificate, and its twin with another type of key.
        Site first = defaults.isEmpty() ? site : defaults.getFirst();
        if (own.equals(CertificateNames.hosts(first.certificate()))
                && site.plan().settings().equals(first.plan().settings())) {
            defaults.add(site);
        }
    }

    /**
     * Whether all whom the former let in have met the terms of this one. Renewed certificates do
     * not matter.
     */
    boolean admitsAs(Sites former) {
        Set<Terms> terms = termsOf(byPlan.values());
        if (former.termsChanged
                || strict != former.strict
                || !terms.equals(termsOf(former.byPlan.values()))) {
            return false;
        }
        if (terms.size() == 1) {
            return !strict || termsByName().entrySet().containsAll(former.termsByName().entrySet());
        }
        return termsOf(defaults).equals(termsOf(former.defaults))
                && termsByName().equals(former.termsByName());
    }

    private static Set<Terms> termsOf(Collection<Site> sites) {
        return sites.stream().map(Terms::of).collect(Collectors.toSet());
    }

    private Map<String, List<Map.Entry<List<String>, Terms>>> termsByName() {
        Map<String, List<Map.Entry<List<String>, Terms>>> all = new HashMap<>();
        byName.forEach(
                (name, sites) ->
                        all.put(
                                name,
                                sites.stream()
                                        .map(
                                                named ->
                                                        Map.entry(
                                                                named.filters,
                                                                Terms.of(named.site)))
                                        .toList()));
        return all;
    }

    /** Null when the handshake is to be refused. */
    @Nullable Site choose(ClientHello hello) {
        String host = hello.host();
        List<Site> fitting = new ArrayList<>();
        byName.getOrDefault(host, List.of()).forEach(named -> fitting.add(named.site));
        for (Named named : byName.getOrDefault(CertificateNames.wildcardOf(host), List.of())) {
            if (!named.filters.contains("!" + host)) {
                fitting.add(named.site);
            }
        }
        if (!fitting.isEmpty()) {
            return byKeyType(fitting, hello);
        }
        Site made = generated == null ? null : generated.siteFor(host);
        return made != null || strict ? made : byKeyType(defaults, hello);
    }

    private static Site byKeyType(List<Site> sites, ClientHello hello) {
        if (sites.size() == 1) {
            return sites.getFirst();
        }
        return sites.stream()
                .filter(site -> site.isEcdsa() && hello.takesEcdsa(site.versions()))
                .findFirst()
                .or(() -> sites.stream().filter(site -> !site.isEcdsa()).findFirst())
                .orElse(sites.getFirst());
    }
}
