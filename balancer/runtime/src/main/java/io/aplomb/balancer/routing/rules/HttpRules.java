package io.aplomb.balancer.routing.rules;

import io.aplomb.balancer.expr.acl.Condition;
import io.aplomb.balancer.expr.acl.GuardedList;
import io.aplomb.balancer.expr.facts.Payload;
import io.aplomb.balancer.expr.facts.VariableScope;
import io.aplomb.balancer.expr.value.Regexes;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.Rule;
import io.aplomb.balancer.routing.stream.RuleState;
import io.aplomb.balancer.routing.stream.SiteState;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.Termination;
import io.aplomb.balancer.routing.stream.TrackedCounters.Origin;
import io.aplomb.balancer.state.Counter;
import io.aplomb.http.HttpHead;
import io.aplomb.http.StatusText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Interpreter of {@code http-request}, {@code http-response} and {@code http-after-response} rules
 * (manual 4.2).
 *
 * <p>A final action ends the rule set with its verdict. A failed rewrite is counted; in strict
 * mode, the default, it also ends the set with {@link Verdict.Plain#FAILED}.
 */
public final class HttpRules {

    private HttpRules() {}

    /** The message that the rules act on. */
    enum Message {
        REQUEST,
        RESPONSE
    }

    /**
     * Runs request rules. After {@link Verdict.WaitForBody}, the next call resumes at the waiting
     * rule.
     */
    public static Verdict runRequest(
            GuardedList<Rule<HttpAction>> rules, Proxy proxy, Stream stream) {
        HttpHead head = stream.requestHead();
        return head == null || rules.isEmpty()
                ? Verdict.Plain.CONTINUE
                : run(rules, proxy, stream, head, Message.REQUEST);
    }

    /** Runs response or after-response rules. */
    public static Verdict runResponse(
            GuardedList<Rule<HttpAction>> rules, Proxy proxy, Stream stream) {
        HttpHead head = stream.responseHead();
        return head == null || rules.isEmpty()
                ? Verdict.Plain.CONTINUE
                : run(rules, proxy, stream, head, Message.RESPONSE);
    }

    /**
     * Runs the response rules that precede {@code cache-store} on a response that the cache
     * fetched. Only the actions that edit the head or set variables run, because all rules run
     * again when the response is sent to a client.
     *
     * @return the cache named by the first {@code cache-store} that applies, or null if none does
     */
    public static @Nullable String runUntilCacheStore(Stream stream) {
        List<Proxy> proxies =
                stream.isOwnBackend()
                        ? List.of(stream.frontendConfig())
                        : List.of(stream.backendConfig(), stream.frontendConfig());
        for (Proxy proxy : proxies) {
            stream.evaluateIn(proxy);
            stream.ruleState().strict(true);
            for (Rule<HttpAction> rule : proxy.rules().httpResponse()) {
                Condition condition = rule.condition();
                if (!affectsStoring(rule.action())
                        || (condition != null && !condition.holds(stream))) {
                    continue;
                }
                if (rule.action() instanceof HttpAction.CacheStore(String cache)) {
                    return cache;
                }
                Verdict verdict =
                        act(
                                rule.action(),
                                proxy,
                                stream,
                                stream.responseBuffer(),
                                Message.RESPONSE,
                                new FormatRenderer(stream));
                if (verdict.equals(Verdict.Plain.ALLOW)) {
                    break;
                } else if (!verdict.continues()) {
                    return null;
                }
            }
        }
        return null;
    }

    private static boolean affectsStoring(HttpAction action) {
        return switch (action) {
            case HttpAction.SetVariable set -> set.target().name().scope() != VariableScope.PROC;
            case HttpAction.UnsetVariable(var name) -> !name.startsWith("proc.");
            case HttpAction.CacheStore _,
                    HttpAction.AddHeader _,
                    HttpAction.SetHeader _,
                    HttpAction.ReplaceHeader _,
                    HttpAction.DeleteHeader _,
                    HttpAction.SetStatus _,
                    HttpAction.StrictMode _,
                    HttpAction.Allow _,
                    HttpAction.Deny _,
                    HttpAction.Return _,
                    HttpAction.Redirect _,
                    HttpAction.SilentDrop _ ->
                    true;
            default -> false;
        };
    }

    /**
     * In an nginx.conf, a request is refused with 400 if a regular expression reaches its match
     * limit, or if a field or target that is made from it is invalid or too long.
     */
    private static Verdict run(
            GuardedList<Rule<HttpAction>> rules,
            Proxy proxy,
            Stream stream,
            HttpHead head,
            Message message) {
        Regexes.takeRequestFailure();
        Verdict verdict = runEach(rules, proxy, stream, head, message);
        boolean failed = Regexes.takeRequestFailure() || verdict.equals(Verdict.Plain.FAILED);
        if (!failed) {
            return verdict;
        }
        boolean byClient = message == Message.REQUEST && stream.nginx() != null;
        return byClient ? Verdict.Plain.MALFORMED : Verdict.Plain.FAILED;
    }

    private static Verdict runEach(
            GuardedList<Rule<HttpAction>> rules,
            Proxy proxy,
            Stream stream,
            HttpHead head,
            Message message) {
        stream.evaluateIn(proxy);
        RuleState state = stream.ruleState();
        if (!state.waitsIn(rules)) {
            state.strict(true);
        }
        FormatRenderer renderer = new FormatRenderer(stream);
        for (int i = state.startOf(rules); i < rules.size(); i++) {
            Rule<HttpAction> rule = rules.get(i);
            boolean resumed = state.resumes(rules, i);
            Condition condition = rule.condition();
            if (!resumed && condition != null && !condition.holds(stream)) {
                state.earlyHints().end();
                i = rules.next(i, stream) - 1;
                continue;
            }
            state.doneWaiting();
            state.acted();
            if (condition != null || !(rule.action() instanceof HttpAction.EarlyHint)) {
                state.earlyHints().end();
            }
            Verdict verdict =
                    switch (rule.action()) {
                        case HttpAction.WaitForBody wait ->
                                waitForBody(wait, stream, message, resumed);
                        case HttpAction.Resolve(var lookup) ->
                                waiting(!resumed && SideEffects.lookUp(stream, lookup));
                        case HttpAction.LimitRequests _ ->
                                waiting(!resumed && NginxActions.limitRequests(stream));
                        case HttpAction.Site(var site) -> SiteActions.run(site, stream, rules, i);
                        case HttpAction.Pause pause ->
                                waiting(!resumed && SideEffects.pause(stream, pause));
                        default -> act(rule.action(), proxy, stream, head, message, renderer);
                    };
            if (verdict instanceof Verdict.WaitForBody || verdict.equals(Verdict.Plain.PAUSE)) {
                SiteState site = state.site();
                if (site != null && site.takeRestart()) {
                    state.doneWaiting();
                    i = site.startIndex();
                    continue;
                }
                state.waitAt(rules, i);
                return verdict;
            }
            if (!verdict.equals(Verdict.Plain.CONTINUE)) {
                // An allow on a locally generated response must not hide the rule that produced
                // it.
                if (stream.termination().cause() == Termination.Cause.NORMAL) {
                    state.endedBy(rule);
                }
                return verdict;
            }
        }
        return Verdict.Plain.CONTINUE;
    }

    private static Verdict waiting(boolean waits) {
        return waits ? Verdict.Plain.PAUSE : Verdict.Plain.CONTINUE;
    }

    /** Sets the variables of the {@code global} section, using a stream that has no client. */
    public static void setVariables(List<HttpAction.SetVariable> variables, Stream stream) {
        for (HttpAction.SetVariable one : variables) {
            SideEffects.setVariable(stream, one.target(), one.value(), one.format());
        }
    }

    private static Verdict act(
            HttpAction action,
            Proxy proxy,
            Stream stream,
            HttpHead head,
            Message message,
            FormatRenderer renderer) {
        return switch (action) {
            case HttpAction.Allow _ -> Verdict.Plain.ALLOW;
            case HttpAction.Deny(var reply) -> new Verdict.Deny(reply);
            case HttpAction.Tarpit(var reply) -> new Verdict.Tarpit(reply);
            case HttpAction.Reject _ -> Verdict.Plain.CLOSE;
            case HttpAction.SilentDrop _ -> Verdict.Plain.DROP;
            case HttpAction.Authenticate(var realm) -> new Verdict.Authenticate(realm, proxy);
            case HttpAction.Return(var reply) -> new Verdict.Return(reply);
            case HttpAction.Redirect redirect -> redirect(redirect, stream);
            case HttpAction.PrometheusExporter _, HttpAction.StubStatus _ -> {
                stream.metrics().servedByExporter();
                yield new Verdict.Metrics(action instanceof HttpAction.StubStatus);
            }
            case HttpAction.AddHeader add ->
                    rewritten(HeaderEdits.add(head, add, renderer), stream);
            case HttpAction.EarlyHint(var name, var value) ->
                    rewritten(
                            stream.ruleState().earlyHints().add(name, renderer.render(value)),
                            stream);
            case HttpAction.SetHeader set ->
                    rewritten(HeaderEdits.set(head, set, renderer), stream);
            case HttpAction.ReplaceHeader replace ->
                    rewritten(HeaderEdits.replace(head, replace, renderer), stream);
            case HttpAction.ReplaceTarget replace ->
                    rewritten(TargetEdits.replace(head, replace, renderer), stream);
            case HttpAction.SetTarget(var part, var value) ->
                    rewritten(TargetEdits.set(head, part, renderer.render(value), stream), stream);
            case HttpAction.NormalizeUri normalize -> {
                Boolean done = NormalizedTarget.set(head, normalize);
                yield done == null ? Verdict.Plain.MALFORMED : rewritten(done, stream);
            }
            case HttpAction.SetMethod(var value) ->
                    rewritten(head.setMethod(renderer.render(value)), stream);
            case HttpAction.SetStatus(int status, var reason) ->
                    setStatus(
                            head, status, reason == null ? StatusText.of(status) : reason, stream);
            default -> changeStream(action, proxy, stream, head, message);
        };
    }

    private static Verdict setStatus(HttpHead head, int status, String reason, Stream stream) {
        boolean done = head.setStatus(status, reason);
        stream.metrics().status(head.status());
        return rewritten(done, stream);
    }

    private static Verdict changeStream(
            HttpAction action, Proxy proxy, Stream stream, HttpHead head, Message message) {
        switch (action) {
            case HttpAction.DeleteHeader delete -> HeaderEdits.delete(head, delete);
            case HttpAction.SetVariable(var name, var value, var format) ->
                    SideEffects.setVariable(stream, name, value, format);
            case HttpAction.UnsetVariable(var name) -> SideEffects.unsetVariable(stream, name);
            case HttpAction.Capture(var value, int slot, boolean declares) -> {
                if (!declares || proxy == stream.frontendConfig()) {
                    SideEffects.capture(stream, value, slot, message == Message.RESPONSE);
                }
            }
            case HttpAction.SetNice(int nice) -> stream.ruleState().nice(nice);
            case HttpAction.SetLogLevel(int level) -> stream.ruleState().logLevel(level);
            case HttpAction.SetSource(var address) -> SideEffects.source(stream, address);
            case HttpAction.SetDestination(var address) -> SideEffects.destination(stream, address);
            case HttpAction.SetSourcePort(var expression) -> {
                int port = SideEffects.port(stream, expression);
                if (port >= 0) {
                    stream.client().replaceSourcePort(port);
                }
            }
            case HttpAction.SetDestinationPort(var expression) -> {
                int port = SideEffects.port(stream, expression);
                if (port >= 0) {
                    stream.client().replaceDestinationPort(port);
                }
            }
            case HttpAction.SetTimeout timeout -> SideEffects.timeout(stream, timeout);
            case HttpAction.Track(int counter, var key, var table) ->
                    SideEffects.track(stream, counter, key, table, proxy.name(), Origin.HTTP);
            case HttpAction.IncrementCounter(int counter, int gpc) ->
                    SideEffects.increment(stream, counter, gpc);
            case HttpAction.SetTag(int counter, var expression, long value) ->
                    SideEffects.tag(stream, counter, expression, value);
            case HttpAction.ChangePatterns change -> SideEffects.patterns(stream, change);
            case HttpAction.SetPriority(var value, boolean offset) ->
                    SideEffects.priority(stream, value, offset);
            case HttpAction.ChangeCounter(var change) -> SideEffects.change(stream, change);
            case HttpAction.MarkPackets(var mark) -> SideEffects.mark(stream, mark);
            case HttpAction.SetRetries(var expression, int retries) ->
                    SideEffects.retries(stream, expression, retries);
            case HttpAction.CacheUse(var cache) -> CacheActions.use(cache, stream);
            case HttpAction.CacheStore(var cache) -> CacheActions.store(cache, head, stream);
            case HttpAction.Mirror mirror -> stream.ruleState().mirror(mirror);
            case HttpAction.SetBuffering buffering -> stream.ruleState().buffering(buffering);
            case HttpAction.SetMaxBody(long bytes) -> stream.ruleState().maxBodyBytes(bytes);
            case HttpAction.SetMinRate rate -> stream.ruleState().minRate(rate);
            case HttpAction.DisableLayer7Retry _ -> stream.ruleState().disableRetry();
            case HttpAction.StrictMode(boolean on) -> stream.ruleState().strict(on);
            default -> {
                // The final actions and rewrites were handled by the caller; NoEffect does nothing.
            }
        }
        return Verdict.Plain.CONTINUE;
    }

    private static Verdict redirect(HttpAction.Redirect redirect, Stream stream) {
        String location = Redirects.location(redirect, stream);
        return location == null ? Verdict.Plain.CONTINUE : new Verdict.Redirect(redirect, location);
    }

    private static Verdict waitForBody(
            HttpAction.WaitForBody wait, Stream stream, Message message, boolean resumed) {
        boolean ofRequest = message == Message.REQUEST;
        // Only this wait retains the request body for the steps after the rules.
        Payload kept = stream.hasRequestBody() ? stream.requestBody() : null;
        Payload body = ofRequest ? kept : stream.responseBody();
        boolean enough =
                body != null
                        && (body.complete()
                                || (wait.atLeastBytes() > 0
                                        && body.length() >= wait.atLeastBytes()));
        return enough || (ofRequest && resumed)
                ? Verdict.Plain.CONTINUE
                : new Verdict.WaitForBody(wait.timeMs(), wait.atLeastBytes());
    }

    private static Verdict rewritten(boolean done, Stream stream) {
        if (done) {
            return Verdict.Plain.CONTINUE;
        }
        stream.count(Counter.FAILED_REWRITES);
        stream.countServer(Counter.FAILED_REWRITES);
        return stream.ruleState().isStrict() ? Verdict.Plain.FAILED : Verdict.Plain.CONTINUE;
    }
}
