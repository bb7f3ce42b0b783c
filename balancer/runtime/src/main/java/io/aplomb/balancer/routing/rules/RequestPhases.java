package io.aplomb.balancer.routing.rules;

import io.aplomb.balancer.expr.acl.Condition;
import io.aplomb.balancer.expr.acl.GuardedList;
import io.aplomb.balancer.expr.facts.TableDataType;
import io.aplomb.balancer.model.Captures;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.Monitor;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.Reply;
import io.aplomb.balancer.model.Rule;
import io.aplomb.balancer.model.StatsPage;
import io.aplomb.balancer.model.UniqueId;
import io.aplomb.balancer.model.UseBackend;
import io.aplomb.balancer.model.UseServer;
import io.aplomb.balancer.routing.auth.StatsAccounts;
import io.aplomb.balancer.routing.persist.CookieCapture;
import io.aplomb.balancer.routing.persist.PersistenceOverrides;
import io.aplomb.balancer.routing.persist.RdpCookies;
import io.aplomb.balancer.routing.persist.RequestCookies;
import io.aplomb.balancer.routing.persist.StickRules;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.Termination.Cause;
import io.aplomb.balancer.routing.stream.Termination.Phase;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.state.names.ConfiguredNames;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Processing of an HTTP request from its arrival to server selection, in HAProxy's order:
 *
 * <pre>
 *   frontend()        captures, monitor-uri, http-request rules, statistics page, redirect rules
 *   chooseBackend()   use_backend, default_backend
 *   backend()         http-request rules, statistics page, redirect rules
 *   beforeServer()    use-server, cookies, unique-id-header, forwardfor, originalto, stick rules
 *   serverRedirect()  the chosen server's {@code redir}
 * </pre>
 *
 * <p>A final verdict ends the request. Its termination state and counters are already recorded, and
 * the caller only has to send {@link io.aplomb.balancer.routing.reply.Replies#of}. After a waiting
 * verdict, the caller runs the same phase again, which resumes where it stopped.
 */
public final class RequestPhases {

    /** Maximum wait for the body of a form on the statistics page. */
    private static final long FORM_WAIT_MS = 10_000;

    private static final Verdict FORBIDDEN =
            new Verdict.Deny(new Reply(403, null, new Reply.Body.DefaultErrors(), List.of()));

    private static final String DEFAULT_REALM = "HAProxy Statistics";

    private RequestPhases() {}

    /** Runs the frontend phase. */
    public static Verdict frontend(Stream stream) {
        Proxy proxy = stream.frontendConfig();
        if (stream.ruleState().markStarted()) {
            Verdict monitor = monitorOrCapture(stream);
            if (!monitor.continues()) {
                return recordVerdict(monitor, stream);
            }
        }
        return recordVerdict(runProxyRules(proxy, stream), stream);
    }

    /**
     * Returns the backend for an HTTP request or TCP session, or null if there is none (see {@link
     * io.aplomb.balancer.routing.reply.ErrorKind#NO_BACKEND}).
     */
    public static @Nullable BackendRuntime chooseBackend(Stream stream) {
        Proxy.FrontendPart part = stream.frontendRuntime().part();
        GuardedList<UseBackend> rules = part.useBackends();
        for (int i = 0; i < rules.size(); i = rules.next(i, stream)) {
            UseBackend rule = rules.get(i);
            Condition condition = rule.condition();
            if (condition == null || condition.holds(stream)) {
                String name = new FormatRenderer(stream).render(rule.backendName());
                BackendRuntime backend = stream.proxies().backend(name);
                if (backend != null && !backend.isPublished()) {
                    continue;
                }
                if (backend != null) {
                    return backend;
                }
                // A computed name without a backend falls back to default_backend, as HAProxy does.
                break;
            }
        }
        String name = part.defaultBackend();
        BackendRuntime backend = name == null ? null : stream.proxies().backend(name);
        // A listen section is its own backend.
        if (backend == null && stream.frontendConfig().backend() != null) {
            backend = stream.proxies().backend(stream.frontendConfig().name());
        }
        return backend != null && backend.isPublished() ? backend : null;
    }

    /**
     * Runs the backend phase, once the stream has a backend. Runs no rules for a listen section's
     * own backend.
     */
    public static Verdict backend(Stream stream) {
        BackendRuntime backend = stream.backendRuntime();
        if (backend != null) {
            PersistenceOverrides.apply(backend, stream);
        }
        return stream.isOwnBackend()
                ? Verdict.Plain.CONTINUE
                : recordVerdict(runProxyRules(stream.backendConfig(), stream), stream);
    }

    /** Applies the final request edits and the persistence rules. */
    public static Verdict beforeServer(Stream stream) {
        HttpHead request = stream.requestHead();
        BackendRuntime backend = stream.backendRuntime();
        if (request == null || backend == null) {
            return Verdict.Plain.CONTINUE;
        }
        useServer(backend, stream);
        CookieCapture.ofRequest(request, stream);
        RequestCookies.examine(request, backend, stream);

        boolean done = addUniqueId(request, stream) && AddressHeaders.add(request, stream);
        StickRules.onRequest(backend, stream);

        // The client has left no room for the fields.
        return done ? Verdict.Plain.CONTINUE : recordVerdict(Verdict.Plain.MALFORMED, stream);
    }

    /** Applies the persistence rules to a TCP session that the content rules have accepted. */
    public static void beforeTcpServer(BackendRuntime backend, Stream stream) {
        PersistenceOverrides.apply(backend, stream);
        useServer(backend, stream);
        RdpCookies.examine(backend, stream);
        StickRules.onRequest(backend, stream);
    }

    private static void useServer(BackendRuntime backend, Stream stream) {
        for (UseServer rule : backend.part().useServers()) {
            Condition condition = rule.condition();
            if (condition != null && !condition.holds(stream)) {
                continue;
            }
            ServerRuntime server =
                    backend.server(new FormatRenderer(stream).render(rule.serverName()));
            if (server == null) {
                // A computed name without a server falls back to balancing.
                return;
            }
            boolean evenIfDown = PersistenceOverrides.evenIfDown(backend, stream);
            if (server.acceptsPersistentClients() || evenIfDown) {
                stream.persistence().prefer(server, evenIfDown);
                return;
            }
        }
    }

    /**
     * Applies {@code server ... redir}, which redirects GET and HEAD requests to the server's own
     * address.
     */
    public static Verdict serverRedirect(ServerRuntime server, Stream stream) {
        String prefix = server.config().redirectPrefix();
        HttpHead request = stream.requestHead();
        if (prefix == null || request == null || request.path().isEmpty()) {
            return Verdict.Plain.CONTINUE;
        }
        return switch (request.methodToken()) {
            case GET, HEAD -> {
                stream.termination().end(Cause.LOCAL, Phase.CONNECT);
                yield new Verdict.ServerRedirect(prefix + request.pathAndQuery());
            }
            default -> Verdict.Plain.CONTINUE;
        };
    }

    private static Verdict monitorOrCapture(Stream stream) {
        HttpHead request = stream.requestHead();
        Proxy.FrontendPart part = stream.frontendRuntime().part();
        if (request == null) {
            return Verdict.Plain.CONTINUE;
        }
        Monitor monitor = monitorOf(stream);
        if (monitor != null) {
            stream.countFrontend(Counter.MONITOR_REQUESTS);
            stream.ruleState().logLevel(Stream.LOG_SILENT);
            return new Verdict.Monitor(
                    monitor.failWhen().stream().anyMatch(when -> when.holds(stream)));
        }
        capture(request, stream, part.captures().request());

        return Verdict.Plain.CONTINUE;
    }

    /**
     * Returns the frontend's monitor if the request matches {@code monitor-uri}, otherwise null.
     */
    public static @Nullable Monitor monitorOf(Stream stream) {
        Monitor monitor = stream.frontendRuntime().part().monitor();
        return monitor != null
                        && comparableTarget(stream.requestBuffer(), monitor.uri())
                                .equals(monitor.uri())
                ? monitor
                : null;
    }

    private static void capture(HttpHead request, Stream stream, List<Captures.Slot> slots) {
        for (int i = 0; i < slots.size(); i++) {
            String header = slots.get(i).header();
            int index = header == null ? -1 : lastIndexOf(request, header);
            if (index >= 0) {
                stream.captures().captureRequest(i, request.value(index));
            }
        }
    }

    /**
     * Returns the index of the last field with this name, which is the one HAProxy captures, or -1.
     */
    static int lastIndexOf(HttpHead head, String header) {
        int found = -1;
        var name = ConfiguredNames.field(header);
        for (int i = head.indexOf(name); i >= 0; i = head.indexOf(name, i + 1)) {
            found = i;
        }
        return found;
    }

    private static Verdict runProxyRules(Proxy proxy, Stream stream) {
        Verdict verdict = HttpRules.runRequest(proxy.rules().httpRequest(), proxy, stream);
        if (!verdict.continues()) {
            return verdict;
        }
        StatsPage stats = proxy.stats();
        HttpHead request = stream.requestHead();
        if (request != null && !HeaderNamePolicy.apply(proxy.http().headerNames(), request)) {
            return FORBIDDEN;
        }
        if (stream.ruleState().answeringCache() != null) {
            return new Verdict.Cached();
        }
        if (stats.enabled()
                && request != null
                && comparableTarget(request, stats.uri()).startsWith(stats.uri())
                && isStatsMethod(request.methodToken())) {
            return statistics(stats, request, proxy, stream);
        }
        return redirect(proxy.rules().redirects(), stream);
    }

    /**
     * Returns the target for comparison with a URI, without scheme and host unless that URI has
     * them.
     */
    private static String comparableTarget(HttpHead request, String uri) {
        return uri.startsWith("/") ? request.pathAndQuery() : request.target();
    }

    /**
     * Returns whether the statistics page handles this method. Other methods are forwarded to the
     * servers.
     */
    private static boolean isStatsMethod(HttpMethod method) {
        return method == HttpMethod.GET || method == HttpMethod.HEAD || method == HttpMethod.POST;
    }

    /**
     * Authorizes access to the statistics page. Accounts apply only if no rule of the page decides
     * (manual 4.2 "stats auth").
     */
    private static Verdict statistics(
            StatsPage stats, HttpHead request, Proxy proxy, Stream stream) {
        stream.metrics().servedByStatistics();
        Verdict access = HttpRules.runRequest(stats.access(), proxy, stream);
        if (access instanceof Verdict.Authenticate(var named, var _) && named == null) {
            return new Verdict.Authenticate(DEFAULT_REALM, proxy);
        }
        if (!access.continues()) {
            return access;
        }
        boolean allowed =
                access.equals(Verdict.Plain.ALLOW)
                        || StatsAccounts.isAuthorized(
                                stats, request.firstValue(FieldName.AUTHORIZATION));
        String realm = stats.realm() == null ? DEFAULT_REALM : stats.realm();
        if (!allowed) {
            return new Verdict.Authenticate(realm, proxy);
        }
        if (request.methodToken() == HttpMethod.POST && !stream.hasRequestBody()) {
            // The admin form's fields specify the action.
            return new Verdict.WaitForBody(FORM_WAIT_MS, 0);
        }
        return new Verdict.Statistics(proxy);
    }

    private static Verdict redirect(GuardedList<Rule<HttpAction.Redirect>> rules, Stream stream) {
        for (int i = 0; i < rules.size(); i = rules.next(i, stream)) {
            Rule<HttpAction.Redirect> rule = rules.get(i);
            Condition condition = rule.condition();
            if (condition == null || condition.holds(stream)) {
                String location = Redirects.location(rule.action(), stream);
                if (location != null) {
                    return new Verdict.Redirect(rule.action(), location);
                }
            }
        }
        return Verdict.Plain.CONTINUE;
    }

    private static boolean addUniqueId(HttpHead request, Stream stream) {
        UniqueId uniqueId = stream.frontendRuntime().part().uniqueId();
        String header = uniqueId == null ? null : uniqueId.header();
        String id = stream.uniqueId();
        return header == null || id == null || request.add(ConfiguredNames.field(header), id);
    }

    /**
     * Records the termination state and counters of a final verdict. Other verdicts change nothing.
     */
    private static Verdict recordVerdict(Verdict verdict, Stream stream) {
        switch (verdict) {
            case Verdict.Plain plain -> recordPlainVerdict(plain, stream);
            case Verdict.Deny _ -> {
                CookieCapture.ofRequest(stream.requestBuffer(), stream);
                stream.tables().count(TableDataType.HTTP_ERR_CNT, 1);
                stream.count(Counter.DENIED_REQUESTS);
                stream.termination().end(Cause.PROXY, Phase.REQUEST);
            }
            case Verdict.Tarpit _ -> {
                CookieCapture.ofRequest(stream.requestBuffer(), stream);
                stream.tables().count(TableDataType.HTTP_ERR_CNT, 1);
                stream.count(Counter.DENIED_REQUESTS);
                stream.termination().end(Cause.PROXY, Phase.TARPIT);
            }
            case Verdict.Return _,
                    Verdict.Redirect _,
                    Verdict.ServerRedirect _,
                    Verdict.Statistics _,
                    Verdict.Metrics _,
                    Verdict.Cached _,
                    Verdict.File _,
                    Verdict.Monitor _ ->
                    recordLocalResponse(stream);
            case Verdict.Authenticate _ -> {
                stream.tables().count(TableDataType.HTTP_ERR_CNT, 1);
                recordLocalResponse(stream);
            }
            case Verdict.WaitForBody _ -> {}
        }
        return verdict;
    }

    private static void recordLocalResponse(Stream stream) {
        if (stream.isOwnBackend()) {
            stream.countFrontend(Counter.INTERCEPTED);
        }
        stream.termination().end(Cause.LOCAL, Phase.REQUEST);
    }

    private static void recordPlainVerdict(Verdict.Plain verdict, Stream stream) {
        switch (verdict) {
            case CONTINUE, ALLOW, PAUSE -> {}
            case CLOSE, DROP -> {
                stream.count(Counter.DENIED_REQUESTS);
                stream.termination().end(Cause.PROXY, Phase.REQUEST);
            }
            case MALFORMED -> {
                stream.countFrontend(Counter.REQUEST_ERRORS);
                stream.termination().end(Cause.PROXY, Phase.REQUEST);
            }
            case FAILED -> {
                stream.count(Counter.INTERNAL_ERRORS);
                stream.termination().end(Cause.PROXY, Phase.REQUEST);
            }
        }
    }
}
