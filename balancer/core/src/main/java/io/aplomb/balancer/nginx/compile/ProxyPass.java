package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.model.SiteAction;
import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Translator of {@code proxy_pass} and the related directives that determine the path and headers
 * sent to servers.
 */
final class ProxyPass {

    /** Matches the scheme, a unix socket or host, and the rest. */
    private static final Pattern ADDRESS =
            Pattern.compile("(https?)://(unix:[^:]+:?|\\[[^\\]]*](?::\\d+)?|[^/?$]*)(.*)");

    private static final Pattern WHOLE_VARIABLE = Pattern.compile("(https?)://\\$\\{?(\\w+)}?(.*)");

    private final SectionDraft rules;
    private final SectionDraft responseRules;
    private final Backends backends;
    private final @Nullable CacheZones caches;
    private final ResponseRewrites rewrites;
    private final NginxDiagnostics findings;

    /**
     * Creates a translator.
     *
     * @param rules receives the request rules
     * @param responseRules receives the response rules
     * @param caches null if responses are not cached
     */
    ProxyPass(
            SectionDraft rules,
            SectionDraft responseRules,
            Backends backends,
            @Nullable CacheZones caches,
            NginxDiagnostics findings) {
        this.rules = rules;
        this.responseRules = responseRules;
        this.backends = backends;
        this.caches = caches;
        this.rewrites = new ResponseRewrites(responseRules, findings);
        this.findings = findings;
    }

    void write(Location location, Directive pass, RuleCondition guard, Interpolator outer)
            throws InvalidLineException {
        ConfigToken at = pass.at(0);
        start(location.level(), at, guard, outer);
        List<Destinations.Destination> known = Destinations.of(at, location.level(), guard, outer);
        if (known.isEmpty()) {
            byVariable(location, at, guard, outer);
        }
        for (Destinations.Destination each : known) {
            Target target = prepare(location, at, each.address(), each.guard(), outer);
            rules.add(
                    each.guard(),
                    at,
                    "use_backend",
                    backends.use(target.upstream(), target.settings()));
            if (!Interpolator.hasVariables(at.text())) {
                rewrites.ownAddress(
                        location,
                        target.address().group(),
                        target.address().group(3),
                        guard,
                        target.text());
            }
            rewrites.write(location.level(), each.guard(), target.text());
        }
    }

    /** Writes the rules that must see the request before it is edited for the servers. */
    private void start(Level level, ConfigToken at, RuleCondition guard, Interpolator text)
            throws InvalidLineException {
        SiteAction pass =
                new SiteAction.Pass(
                        level.isOn("proxy_intercept_errors", false),
                        !namesRedirect(level, "proxy_ignore_headers"),
                        !namesRedirect(level, "proxy_pass_header"),
                        level.isOn("proxy_pass_request_body", true));
        rules.add(guard, at, _ -> pass);
        if (FastCgi.isUsed(level)) {
            FastCgi.parameters(level, rules, guard, text);
        }
    }

    private static boolean namesRedirect(Level level, String directive) {
        return level.all(directive).stream()
                .flatMap(line -> line.arguments().stream())
                .anyMatch(token -> token.text().equalsIgnoreCase("x-accel-redirect"));
    }

    /** Destination of a location's requests. */
    record Target(
            Upstream upstream, UpstreamSettings settings, Matcher address, Interpolator text) {}

    /** Writes the rules that prepare a request for the servers at an address. */
    Target prepare(
            Location location,
            ConfigToken at,
            String written,
            RuleCondition guard,
            Interpolator outer)
            throws InvalidLineException {
        Matcher address = ADDRESS.matcher(written);
        if (!address.matches()) {
            throw findings.refuse(
                    at,
                    "'%s' is not a valid upstream address".formatted(written),
                    "write for example http://NAME or http://10.0.0.1:8080/path/");
        }
        boolean tls = address.group(1).equals("https");
        String host = address.group(2);
        String socket = host.startsWith("unix:") && host.endsWith(":") ? cutLast(host) : host;
        Upstream upstream = backends.named(at, socket, tls ? 443 : 80);
        String port =
                host.matches(".*:\\d+")
                        ? host.substring(host.lastIndexOf(':') + 1)
                        : tls ? "443" : "80";
        if (Interpolator.hasVariables(at.text()) && !backends.upstreams().containsKey(host)) {
            upstream = backends.resolvedAtRuntime(upstream, location.level());
        }
        String named = host.startsWith("unix:") ? "localhost" : host;
        Interpolator text = outer.with(Map.of("proxy_host", named, "proxy_port", port));
        headers(location.level(), at, guard, text);
        if (upstream.hashKey() != null) {
            String key = text.format(upstream.hashKey());
            rules.add(guard, at, "http-request", "set-var-fmt(txn.hash_key)", key);
        }
        // Do this last, because $args is the query that the client sent.
        target(location, at, address.group(3), guard, text);
        return new Target(
                upstream,
                UpstreamSettings.ofLocation(location.level(), tls, findings),
                address,
                text);
    }

    /** Writes the change of the target, with the rules of the cache around it. */
    private void target(
            Location location,
            ConfigToken at,
            String configured,
            RuleCondition guard,
            Interpolator text)
            throws InvalidLineException {
        if (caches != null) {
            caches.prepare(location.level(), rules, guard, text);
        }
        path(location, at, configured, guard, text);
        if (caches != null) {
            caches.use(location.level(), rules, guard, text);
        }
        ofServers(location.level(), at, guard);
    }

    private static String cutLast(String text) {
        return text.substring(0, text.length() - 1);
    }

    /** Handles a variable that names an upstream, by creating a backend for every upstream. */
    private void byVariable(
            Location location, ConfigToken at, RuleCondition guard, Interpolator outer)
            throws InvalidLineException {
        Matcher address = WHOLE_VARIABLE.matcher(at.text());
        if (!address.matches()
                || address.group(3).startsWith(":")
                || backends.upstreams().isEmpty()) {
            throw findings.refuse(
                    at,
                    "servers are not looked up by name for each request",
                    "have the variable name an upstream, or name the server here");
        }
        boolean tls = address.group(1).equals("https");
        UpstreamSettings settings = UpstreamSettings.ofLocation(location.level(), tls, findings);
        String suffix = backends.useAll(settings);
        String name = outer.format(at, "${" + address.group(2) + "}");
        Interpolator text = outer.with(Map.of("proxy_host", name));
        headers(location.level(), at, guard, text);
        target(location, at, address.group(3), guard, text);
        rules.add(guard, at, "use_backend", name + suffix);
        rewrites.write(location.level(), guard, text);
    }

    /**
     * Rewrites the path. If {@code proxy_pass} has one, it replaces the location's prefix;
     * otherwise the path is unchanged.
     */
    private void path(
            Location location,
            ConfigToken at,
            String configured,
            RuleCondition guard,
            Interpolator text)
            throws InvalidLineException {
        if (configured.isEmpty()) {
            return;
        }
        if (Interpolator.hasVariables(at.text())) {
            rules.add(guard, at, "http-request", "set-pathq", text.format(at, configured));
            return;
        }
        if (location.kind().isExpression() || location.kind() == Location.Kind.NAMED) {
            throw findings.refuse(
                    at,
                    "a path is not allowed here in a named location or one with a regular"
                            + " expression",
                    "leave '%s' out, or use rewrite ... break".formatted(configured));
        }
        int length = location.pattern().length();
        String rest = "%[" + Variables.URI + ",bytes(" + length + "),path_enc]";
        // A path that the location itself has rewritten is passed unchanged.
        RuleCondition unchanged =
                Rewriting.mayChangePath(location)
                        ? guard.andNot(Rewriting.OWN_PATH, "-m", "found")
                        : guard;
        rules.add(
                unchanged, at, "http-request", "set-path", Interpolator.literal(configured) + rest);
    }

    /** Writes the read timeout and the removal of hidden response headers. */
    private void ofServers(Level level, ConfigToken at, RuleCondition guard)
            throws InvalidLineException {
        if (level.value("proxy_read_timeout").isPresent()) {
            String ms = "int(" + level.timeMs("proxy_read_timeout", 0, findings) + ")";
            rules.add(guard, at, "http-request", "set-var(txn.read_timeout)", ms);
        }
        for (Directive each : level.all("proxy_hide_header")) {
            responseRules.add(guard, each.at(0), "http-response", "del-header", each.text(0));
        }
    }

    private void headers(Level level, ConfigToken at, RuleCondition guard, Interpolator text)
            throws InvalidLineException {
        List<Directive> configured = level.all("proxy_set_header");
        if (configured.stream().noneMatch(header -> isNamed(header, "host"))) {
            rules.add(
                    guard,
                    at,
                    "http-request",
                    "set-header",
                    "Host",
                    text.format(at, "$proxy_host"));
        }
        ConfigToken method = level.value("proxy_method").orElse(null);
        if (method != null) {
            rules.add(guard, method, "http-request", "set-method", text.format(method));
        }
        if (configured.stream().noneMatch(header -> isNamed(header, "upgrade"))) {
            rules.add(guard, at, "http-request", "del-header", "Upgrade");
        }
        for (Directive header : configured) {
            // Connection is a hop-by-hop header (RFC 9110 section 7.6.1).
            // The cache sets the range of a slice itself.
            if (!isNamed(header, "connection") && !header.text(1).equals("$slice_range")) {
                findings.each(() -> header(header, guard, text));
            }
        }
    }

    private void header(Directive header, RuleCondition guard, Interpolator text)
            throws InvalidLineException {
        String name = header.text(0);
        ConfigToken value = header.at(1);
        if (value.text().isEmpty()) {
            rules.add(guard, value, "http-request", "del-header", name);
            return;
        }
        rules.add(guard, value, "http-request", "set-header", name, text.format(value));
        if (Interpolator.hasVariables(value.text())) {
            // nginx omits a header whose value is empty.
            RuleCondition empty = guard.and("req.fhdr(" + name + ")", "-m", "len", "0");
            rules.add(empty, value, "http-request", "del-header", name);
        }
    }

    private static boolean isNamed(Directive header, String name) {
        return header.text(0).toLowerCase(Locale.ROOT).equals(name);
    }
}
