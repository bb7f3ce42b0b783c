package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.haproxy.compile.FileResolver;
import io.aplomb.balancer.haproxy.syntax.Section;
import io.aplomb.balancer.haproxy.syntax.SectionKind;
import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Translator of the servers that share an address to one frontend section. Its rules select the server by host name, then the location by path, and then apply the location's directives. */
final class Frontend {

    private static final String SERVER = "var(txn.server)";
    private static final String HOST = "var(txn.host)";

    /** Maximum number of internal redirects per request. nginx allows 10, but sites typically use one. */
    private static final int MAX_SEARCHES_AGAIN = 3;

    private final Word at;
    private final List<VirtualServer> servers;
    private final VirtualServer fallback;
    private final Findings findings;
    private final SectionDraft section;
    private final AccessLog log;
    private final SectionDraft arrival;
    private final SectionDraft memory;
    private final SectionDraft rules;
    private final Variables variables;
    private final ErrorAnswers errors;
    private final Answers answers;
    private final Rewriting rewriting;
    private final Passing passing;
    private final Limits limits;
    private final Mirroring mirroring;
    private final LocationChoice choice;
    private final AnswerHeaders headers;
    private final Access access;
    private final FileAnswers files;

    /** Creates a translator. @param fallback the default server, for requests that match no name */
    Frontend(String name, List<VirtualServer> servers, VirtualServer fallback, Site site) {
        this.at = fallback.at();
        this.servers = servers;
        this.fallback = fallback;
        this.findings = site.findings();
        this.section = new SectionDraft(SectionKind.FRONTEND, at, name);
        this.log = new AccessLog(section, site.logFormats(), findings);
        this.arrival = new SectionDraft(SectionKind.FRONTEND, at, name);
        this.memory = new SectionDraft(SectionKind.FRONTEND, at, name);
        this.rules = new SectionDraft(SectionKind.FRONTEND, at, name);
        this.variables = new Variables(memory, List.of("http-request"), site.maps(), findings);
        this.errors =
                new ErrorAnswers(rules, new Text(variables, Map.of()), site.files(), findings);
        this.answers = new Answers(rules, errors, findings);
        this.rewriting = new Rewriting(rules, variables, answers, findings);
        this.passing = new Passing(rules, rules, site.backends(), findings);
        this.mirroring = new Mirroring(rules, site.backends(), findings);
        this.limits = site.limits();
        this.choice = new LocationChoice(rules, answers, findings);
        this.headers = new AnswerHeaders(rules, findings);
        this.access = new Access(rules, answers, site.users(), findings);
        this.files = new FileAnswers(site.files(), answers, errors, findings);
    }

    /** State shared by all frontends. */
    record Site(
            Backends backends,
            Map<String, Directive> maps,
            Map<String, Directive> logFormats,
            Limits limits,
            UserFiles users,
            FileResolver files,
            Findings findings) {}

    Section build(List<List<String>> binds) {
        section.add(at, "mode", "http");
        findings.each(() -> timeouts(fallback.level()));
        binds.forEach(bind -> section.add(at, bind));
        Arrival first = new Arrival(arrival, servers, findings);
        first.begin(at, variables);
        Text anywhere = new Text(variables, Map.of());
        variables.offer("server_name", this::nameServers);
        findings.each(() -> log.write(fallback.level(), anywhere, Map.of()));
        section.add(at, "http-request", "set-var(txn.uri)", "path,path_clean");
        section.add(at, "http-request", "set-var(txn.host)", "req.fhdr(host),host_only,rtrim(.)");
        if (servers.stream()
                .flatMap(each -> each.listens().stream())
                .anyMatch(Listen::hasProxyHeader)) {
            Arrival.doubtProxyHeader(arrival, at, List.of("http-request"));
        }
        refuseOddRequests();
        if (servers.size() > 1) {
            chooseServer();
        }
        for (VirtualServer server : servers) {
            Guard guard = guardOf(server);
            findings.each(() -> first.write(server, guard));
            server(server, guard);
        }
        if (rewriting.hasChanges()) {
            variables.noticeMapsOfTarget();
        }
        section.append(arrival);
        section.append(memory);
        section.append(rules);
        return section.build();
    }

    /** Rejects the requests that nginx never passes to a server, whatever the configuration. */
    private void refuseOddRequests() {
        answers.page(Guard.ALWAYS.andNot(Variables.URI, "-m", "found"), at, 400);
        answers.page(Guard.ALWAYS.and(HOST, "-m", "sub", ".."), at, 400);
        answers.page(Guard.ALWAYS.and("req.fhdr(host)", "-m", "len", "0"), at, 400);
        // HTTP/1.0 can name a host in the target alone, which would differ from the selected
        // server.
        answers.page(
                Guard.ALWAYS
                        .andNot("req.fhdr(host)", "-m", "found")
                        .andNot("url", "-m", "beg", "/"),
                at,
                400);
        answers.page(Guard.ALWAYS.and("method", "TRACE"), at, 405);
    }

    /** Sets the server name variable for logs and maps, which all servers share. */
    private void nameServers() {
        for (VirtualServer server : servers) {
            memory.add(
                    guardOf(server),
                    at,
                    "http-request",
                    "set-var-fmt(txn.server_name)",
                    Text.literal(server.name()));
        }
    }

    private Guard guardOf(VirtualServer server) {
        return servers.size() == 1
                ? Guard.ALWAYS
                : Guard.ALWAYS.and(SERVER, "-m", "int", "" + server.number());
    }

    private void timeouts(Level level) throws Refusal {
        long headMs = level.timeMs("client_header_timeout", 60_000, findings);
        long bodyMs = level.timeMs("client_body_timeout", 60_000, findings);
        long sendMs = level.timeMs("send_timeout", 60_000, findings);
        long idleMs = level.timeMs("keepalive_timeout", 75_000, findings);
        section.add(at, "timeout", "http-request", headMs + "ms");
        section.add(at, "timeout", "client", Math.max(bodyMs, sendMs) + "ms");
        if (idleMs == 0) {
            section.add(at, "option", "httpclose");
        } else {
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
        Guard open = Guard.ALWAYS.andNot(SERVER, "-m", "found");
        for (Named each : names) {
            List<String> words = new ArrayList<>(List.of(HOST));
            words.addAll(each.name().words());
            choose(open.and(words.toArray(String[]::new)), each.name().at(), each.server());
        }
        servers.stream()
                .filter(VirtualServer::isNameless)
                .findFirst()
                .ifPresent(each -> choose(open.andNot(HOST, "-m", "found"), each.at(), each));
        choose(open, fallback.at(), fallback);
    }

    private void choose(Guard guard, Word word, VirtualServer server) {
        arrival.add(
                guard, word, "http-request", "set-var(txn.server)", "int(" + server.number() + ")");
    }

    private void server(VirtualServer server, Guard guard) {
        Text text =
                new Text(variables, Map.of("server_name", Text.literal(server.name())))
                        .with(server.captures());
        ClientCertificates.demand(server, guard, answers);
        errors.review(server.level());
        List<Location> named = server.namedLocations();
        Guard staying = named.isEmpty() ? guard : guard.andNot(ErrorAnswers.NAMED, "-m", "found");
        rewriting.ofServer(server.level(), staying, text);
        List<Location> locations = new ArrayList<>(server.allLocations());
        locations.removeAll(named);
        List<Location> leading = locations.stream().filter(Rewriting::leadsElsewhere).toList();
        boolean single =
                locations.size() == 1
                        && leading.isEmpty()
                        && named.isEmpty()
                        && locations.getFirst().kind().isPrefix()
                        && locations.getFirst().pattern().equals("/");
        if (!single) {
            // Covers responses of the server block itself and requests that match no location.
            Guard placeless = guard.andNot(LocationChoice.PLACE, "-m", "found");
            headers.write(server.level(), placeless, text);
            log.silence(server.level(), placeless);
            choice.write(server, guard, text);
        }
        if (!leading.isEmpty()) {
            searchAgain(server, leading, guard, text);
        }
        for (Location location : locations) {
            Guard inside = single ? guard : LocationChoice.inside(location);
            findings.each(() -> mirroring.write(server, location, inside, text));
            findings.each(() -> location(location, inside, Rewriting.inside(location, text)));
        }
        named.forEach(location -> findings.each(() -> named(server, location, guard, text)));
    }

    private void named(VirtualServer server, Location location, Guard guard, Text text)
            throws Refusal {
        Word name = location.at();
        if (Rewriting.leadsElsewhere(location)) {
            throw findings.refuse(
                    name, "a named location cannot redirect to another location", "end its 'rewrite' with break");
        }
        Guard sent = guard.and(ErrorAnswers.NAMED, "-m", "str", "--", name.text());
        rules.add(
                sent,
                name,
                "http-request",
                "set-var(txn.location)",
                "int(" + location.number() + ")");
        rewriting.beginAgain(name, sent, 0);
        rules.add(sent, name, "http-request", "unset-var(txn.named)");
        mirroring.write(server, location, LocationChoice.inside(location), text);
        location(location, LocationChoice.inside(location), text);
    }

    /** Unrolls the location search, because rules cannot loop: locations that may redirect internally are written several times. */
    private void searchAgain(VirtualServer server, List<Location> leading, Guard guard, Text text) {
        Guard moved = guard.and(Rewriting.MOVED, "-m", "found");
        for (int round = 0; round <= MAX_SEARCHES_AGAIN; round++) {
            if (round > 0) {
                choice.forget(server, moved);
                choice.write(server, moved, text);
                rewriting.beginAgain(server.at(), moved, round);
            }
            for (Location location : leading) {
                Guard inside = LocationChoice.inside(location);
                Guard due =
                        round == 0 ? inside : inside.and(Rewriting.ROUND, "-m", "int", "" + round);
                hide(location, due);
                rewriting.ofLocation(location, due, Rewriting.inside(location, text));
            }
        }
        answers.page(moved, server.at(), 500);
    }

    private void hide(Location location, Guard guard) {
        if (location.level().one("internal").isPresent()) {
            answers.error(
                    location.level(),
                    guard.andNot("var(txn.rewritten)", "-m", "found"),
                    location.at(),
                    404);
        }
    }

    private void location(Location location, Guard guard, Text text) throws Refusal {
        boolean named = location.kind() == Location.Kind.NAMED;
        errors.review(location.level());
        log.silence(location.level(), guard);
        if (!named) {
            hide(location, guard);
            access.size(location, guard);
        }
        if (!Rewriting.leadsElsewhere(location)) {
            rewriting.ofLocation(location, guard, text);
        }
        limits.write(
                location.level(), named ? uncounted(location, guard) : guard, text, rules, answers);
        access.write(location.level(), guard);
        content(location, guard, text);
    }

    /** Returns a guard that makes limits count a request only once, even if it reaches a second location. */
    private Guard uncounted(Location location, Guard guard) {
        rules.add(
                guard.andNot("sc0_tracked"),
                location.at(),
                "http-request",
                "set-var(txn.uncounted)",
                "int(1)");
        return guard.and("var(txn.uncounted)", "-m", "found");
    }

    private void content(Location location, Guard guard, Text text) throws Refusal {
        Guard unpassed = guard;
        for (Directive branch : Rewriting.branches(location)) {
            if (location.within(branch).pass().isPresent()) {
                unpassed =
                        unpassed.andNot(
                                Rewriting.BRANCH, "-m", "int", "" + rewriting.numberOf(branch));
            }
        }
        boolean answered = Answers.isAnswered(location.level().own());
        for (Directive each : location.level().own()) {
            if (each.is("try_files")) {
                files.attempt(location, each, unpassed);
                answered = true;
            } else if (each.is("stub_status")) {
                rules.add(unpassed, each.name(), "http-request", "use-service", "stub-status");
                answered = true;
            }
        }
        Guard plain = guard;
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

    private void pass(Location location, Guard guard, Text text) throws Refusal {
        headers.write(location.level(), guard, text);
        Directive pass = location.pass().orElse(null);
        if (pass != null) {
            errors.ofServers(location.level(), guard);
            passing.write(location, pass, guard, text);
        }
    }
}
