package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.haproxy.compile.FileResolver;
import io.aplomb.balancer.haproxy.syntax.Section;
import io.aplomb.balancer.haproxy.syntax.SectionKind;
import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Translator of the servers that share an address to one frontend section. Its rules select the
 * server by host name, then the location by path, and then apply the location's directives.
 */
final class Frontend {

    private static final String SERVER = "var(txn.server)";
    private static final String HOST = "var(txn.host)";

    /**
     * Maximum number of internal redirects per request. nginx allows 10, but sites typically use
     * one.
     */
    private static final int MAX_INTERNAL_REDIRECTS = 3;

    private final ConfigToken at;
    private final List<VirtualServer> servers;
    private final VirtualServer fallback;
    private final NginxDiagnostics findings;
    private final SectionDraft section;
    private final Scopes.Selection scopes;
    private final SectionDraft preprocessing;
    private final SectionDraft savedValues;
    private final SectionDraft rules;
    private final Variables variables;
    private final ErrorResponses errors;
    private final LocalResponses responses;
    private final Rewriting rewriting;
    private final ProxyPass passing;
    private final Limits limits;
    private final Mirroring mirroring;
    private final LocationChoice choice;
    private final ResponseHeaderRules headers;
    private final AccessRules access;
    private final FileResponses files;

    /**
     * Creates a translator.
     *
     * @param fallback the default server, for requests that match no name
     */
    Frontend(String name, List<VirtualServer> servers, VirtualServer fallback, Site site) {
        this.at = fallback.at();
        this.servers = servers;
        this.fallback = fallback;
        this.findings = site.findings();
        this.section = new SectionDraft(SectionKind.FRONTEND, at, name);
        this.scopes = site.scopes().of(name, fallback.name(), fallback.level());
        this.preprocessing = new SectionDraft(SectionKind.FRONTEND, at, name);
        this.savedValues = new SectionDraft(SectionKind.FRONTEND, at, name);
        this.rules = new SectionDraft(SectionKind.FRONTEND, at, name);
        this.variables = new Variables(savedValues, List.of("http-request"), site.maps(), findings);
        this.errors =
                new ErrorResponses(
                        rules, new Interpolator(variables, Map.of()), site.files(), findings);
        this.responses = new LocalResponses(rules, errors, findings);
        this.rewriting = new Rewriting(rules, scopes, variables, responses, findings);
        this.passing = new ProxyPass(rules, rules, site.backends(), site.caches(), findings);
        this.mirroring = new Mirroring(rules, site.backends(), findings);
        this.limits = site.limits();
        this.choice = new LocationChoice(rules, responses, findings);
        this.headers = new ResponseHeaderRules(rules, findings);
        this.access = new AccessRules(rules, responses, site.users(), findings);
        this.files = new FileResponses(site.files(), responses, errors, findings);
    }

    /** State shared by all frontends. */
    record Site(
            Backends backends,
            Map<String, Directive> maps,
            Scopes scopes,
            Limits limits,
            CacheZones caches,
            UserFiles users,
            FileResolver files,
            NginxDiagnostics findings) {}

    Section build(List<List<String>> binds) {
        section.add(at, "mode", "http");
        findings.each(() -> timeouts(fallback.level()));
        binds.forEach(bind -> section.add(at, bind));
        RequestPreprocessing first = new RequestPreprocessing(preprocessing, servers, findings);
        first.configureHeaderNames(at, variables);
        Interpolator anywhere = new Interpolator(variables, Map.of());
        variables.registerLazy("server_name", this::setServerNames);

        section.add(at, "http-request", "set-var(txn.uri)", "path,path_clean");
        section.add(at, "http-request", "set-var(txn.host)", "req.fhdr(host),host_only,rtrim(.)");
        if (servers.stream()
                .flatMap(each -> each.listens().stream())
                .anyMatch(Listen::hasProxyHeader)) {
            RequestPreprocessing.distrustProxyHeader(preprocessing, at, List.of("http-request"));
        }
        rejectMalformedRequests();
        if (servers.size() > 1) {
            chooseServer();
        }
        for (VirtualServer server : servers) {
            RuleCondition guard = guardOf(server);
            scopes.enterServer(server, guard, preprocessing);
            findings.each(() -> first.write(server, guard));
            server(server, guard);
        }
        scopes.finish(anywhere);
        if (rewriting.hasChanges()) {
            variables.noticeMapsOfTarget();
        }
        section.append(preprocessing);
        section.append(savedValues);
        section.append(rules);
        return section.build();
    }

    /** Rejects the requests that nginx never passes to a server, whatever the configuration. */
    private void rejectMalformedRequests() {
        responses.page(RuleCondition.ALWAYS.andNot(Variables.URI, "-m", "found"), at, 400);
        responses.page(RuleCondition.ALWAYS.and(HOST, "-m", "sub", ".."), at, 400);
        responses.page(RuleCondition.ALWAYS.and("req.fhdr(host)", "-m", "len", "0"), at, 400);
        // HTTP/1.0 can name a host in the target alone, which would differ from the selected
        // server.
        responses.page(
                RuleCondition.ALWAYS
                        .andNot("req.fhdr(host)", "-m", "found")
                        .andNot("url", "-m", "beg", "/"),
                at,
                400);
        responses.page(RuleCondition.ALWAYS.and("method", "TRACE"), at, 405);
    }

    /** Sets the server name variable for logs and maps, which all servers share. */
    private void setServerNames() {
        for (VirtualServer server : servers) {
            savedValues.add(
                    guardOf(server),
                    at,
                    "http-request",
                    "set-var-fmt(txn.server_name)",
                    Interpolator.literal(server.name()));
        }
    }

    private RuleCondition guardOf(VirtualServer server) {
        return servers.size() == 1
                ? RuleCondition.ALWAYS
                : RuleCondition.ALWAYS.and(SERVER, "-m", "int", "" + server.number());
    }

    private void timeouts(Level level) throws InvalidLineException {
        long headMs = level.timeMs("client_header_timeout", 60_000, findings);
        long bodyMs = level.timeMs("client_body_timeout", 60_000, findings);
        long sendMs = level.timeMs("send_timeout", 60_000, findings);
        long idleMs = level.timeMs("keepalive_timeout", 75_000, findings);
        section.add(at, "timeout", "http-request", headMs + "ms");
        section.add(at, "option", "http-ignore-probes");
        // The runtime rejects those of the tolerated requests that nginx rejects.
        section.add(at, "option", "accept-invalid-http-request");
        section.add(at, "timeout", "client", Math.max(bodyMs, sendMs) + "ms");
        if (idleMs > 0) {
            section.add(at, "timeout", "http-keep-alive", idleMs + "ms");
        }
    }

    private void chooseServer() {
        record Named(HostName name, VirtualServer server) {}
        List<Named> names = new ArrayList<>();
        for (VirtualServer server : servers) {
            server.names().forEach(name -> names.add(new Named(name, server)));
        }
        names.sort(
                Comparator.comparing((Named each) -> each.name().rank())
                        .thenComparingInt(each -> -each.name().length()));
        RuleCondition open = RuleCondition.ALWAYS.andNot(SERVER, "-m", "found");
        for (Named each : names) {
            List<String> tokens = new ArrayList<>(List.of(HOST));
            tokens.addAll(each.name().match());
            choose(open.and(tokens.toArray(String[]::new)), each.name().at(), each.server());
        }
        servers.stream()
                .filter(VirtualServer::isNameless)
                .findFirst()
                .ifPresent(each -> choose(open.andNot(HOST, "-m", "found"), each.at(), each));
        choose(open, fallback.at(), fallback);
    }

    private void choose(RuleCondition guard, ConfigToken token, VirtualServer server) {
        preprocessing.add(
                guard,
                token,
                "http-request",
                "set-var(txn.server)",
                "int(" + server.number() + ")");
    }

    private void server(VirtualServer server, RuleCondition guard) {
        Interpolator text =
                new Interpolator(
                                variables,
                                Map.of("server_name", Interpolator.literal(server.name())))
                        .with(server.captures());
        ClientCertificates.require(server, guard, responses);
        errors.reportUnservable(server.level());
        List<Location> named = server.namedLocations();
        RuleCondition staying =
                named.isEmpty() ? guard : guard.andNot(ErrorResponses.NAMED, "-m", "found");
        rewriting.ofServer(server.level(), staying, text);
        List<Location> locations = new ArrayList<>(server.allLocations());
        locations.removeAll(named);
        List<Location> redirecting =
                locations.stream().filter(Rewriting::redirectsInternally).toList();
        boolean single =
                locations.size() == 1
                        && redirecting.isEmpty()
                        && named.isEmpty()
                        && locations.getFirst().kind().isPrefix()
                        && locations.getFirst().pattern().equals("/");
        if (!single) {
            // Covers responses of the server block itself and requests that match no location.
            RuleCondition withoutLocation = guard.andNot(LocationChoice.LOCATION, "-m", "found");
            headers.write(server.level(), withoutLocation, text);

            choice.write(server, guard, text);
        }
        if (!redirecting.isEmpty()) {
            repeatSearch(server, redirecting, guard, text);
        }
        for (Location location : locations) {
            RuleCondition inside = single ? guard : LocationChoice.inside(location);
            scopes.enterLocation(server, location, inside, rules);
            findings.each(() -> mirroring.write(server, location, inside, text));
            findings.each(() -> location(location, inside, Rewriting.inside(location, text)));
        }
        named.forEach(location -> findings.each(() -> named(server, location, guard, text)));
    }

    private void named(
            VirtualServer server, Location location, RuleCondition guard, Interpolator text)
            throws InvalidLineException {
        ConfigToken name = location.at();
        if (Rewriting.redirectsInternally(location)) {
            throw findings.refuse(
                    name,
                    "a named location cannot redirect to another location",
                    "end its 'rewrite' with break");
        }
        RuleCondition sent = guard.and(ErrorResponses.NAMED, "-m", "str", "--", name.text());
        rules.add(
                sent,
                name,
                "http-request",
                "set-var(txn.location)",
                "int(" + location.number() + ")");
        rewriting.resetLocationState(name, sent, 0);
        rules.add(sent, name, "http-request", "unset-var(txn.named)");
        scopes.enterLocation(server, location, LocationChoice.inside(location), rules);
        mirroring.write(server, location, LocationChoice.inside(location), text);
        location(location, LocationChoice.inside(location), text);
    }

    /**
     * Unrolls the location search, because rules cannot loop: locations that may redirect
     * internally are written several times.
     */
    private void repeatSearch(
            VirtualServer server,
            List<Location> redirecting,
            RuleCondition guard,
            Interpolator text) {
        RuleCondition moved = guard.and(Rewriting.MOVED, "-m", "found");
        for (int round = 0; round <= MAX_INTERNAL_REDIRECTS; round++) {
            if (round > 0) {
                choice.reset(server, moved);
                choice.write(server, moved, text);
                rewriting.resetLocationState(server.at(), moved, round);
            }
            for (Location location : redirecting) {
                RuleCondition inside = LocationChoice.inside(location);
                RuleCondition due =
                        round == 0 ? inside : inside.and(Rewriting.ROUND, "-m", "int", "" + round);
                scopes.enterLocation(server, location, due, rules);
                rejectExternal(location, due);
                rewriting.ofLocation(location, due, Rewriting.inside(location, text));
            }
        }
        responses.page(moved, server.at(), 500);
    }

    private void rejectExternal(Location location, RuleCondition guard) {
        if (location.level().one("internal").isPresent()) {
            responses.error(
                    location.level(),
                    guard.andNot("var(txn.rewritten)", "-m", "found"),
                    location.at(),
                    404);
        }
    }

    private void location(Location location, RuleCondition guard, Interpolator text)
            throws InvalidLineException {
        boolean named = location.kind() == Location.Kind.NAMED;
        errors.reportUnservable(location.level());

        if (!named) {
            rejectExternal(location, guard);
            access.size(location, guard);
        }
        if (!Rewriting.redirectsInternally(location)) {
            rewriting.ofLocation(location, guard, text);
        }
        limits.write(
                location.level(),
                named ? uncounted(location, guard) : guard,
                text,
                rules,
                responses);
        access.write(location.level(), guard);
        content(location, guard, text);
    }

    /**
     * Returns a guard that makes limits count a request only once, even if it reaches a second
     * location.
     */
    private RuleCondition uncounted(Location location, RuleCondition guard) {
        rules.add(
                guard.andNot("sc0_tracked"),
                location.at(),
                "http-request",
                "set-var(txn.uncounted)",
                "int(1)");
        return guard.and("var(txn.uncounted)", "-m", "found");
    }

    private void content(Location location, RuleCondition guard, Interpolator text)
            throws InvalidLineException {
        RuleCondition unpassed = guard;
        for (Directive branch : Rewriting.branches(location)) {
            if (location.within(branch).pass().isPresent()) {
                unpassed =
                        unpassed.andNot(
                                Rewriting.BRANCH, "-m", "int", "" + rewriting.numberOf(branch));
            }
        }
        boolean answered = LocalResponses.hasReturn(location.level().own());
        for (Directive each : location.level().own()) {
            if (each.is("try_files")) {
                files.tryFiles(location, each, unpassed);
                answered = true;
            } else if (each.is("stub_status")) {
                rules.add(unpassed, each.name(), "http-request", "use-service", "stub-status");
                answered = true;
            }
        }
        RuleCondition plain = guard;
        for (Directive branch : Rewriting.branches(location)) {
            String number = "" + rewriting.numberOf(branch);
            pass(location.within(branch), guard.and(Rewriting.BRANCH, "-m", "int", number), text);
            plain = plain.andNot(Rewriting.BRANCH, "-m", "int", number);
        }
        pass(location, plain, text);
        if (location.pass().isEmpty() && !answered) {
            files.write(location, unpassed);
        }
    }

    private void pass(Location location, RuleCondition guard, Interpolator text)
            throws InvalidLineException {
        headers.write(location.level(), guard, text);
        Directive pass = location.pass().orElse(null);
        if (pass != null) {
            errors.ofServers(location.level(), guard);
            passing.write(location, pass, guard, text);
        }
    }
}
