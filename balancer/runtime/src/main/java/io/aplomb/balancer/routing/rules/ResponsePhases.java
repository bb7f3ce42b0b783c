package io.aplomb.balancer.routing.rules;

import io.aplomb.balancer.model.Captures;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.Reply;
import io.aplomb.balancer.routing.persist.Cacheability;
import io.aplomb.balancer.routing.persist.CookieCapture;
import io.aplomb.balancer.routing.persist.ResponseCookies;
import io.aplomb.balancer.routing.persist.StickRules;
import io.aplomb.balancer.routing.stream.NginxRequest;
import io.aplomb.balancer.routing.stream.SiteState;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.Termination.Cause;
import io.aplomb.balancer.routing.stream.Termination.Phase;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import java.util.List;

/**
 * Processing of a response before it is sent to the client, in HAProxy's order: captures, stick
 * rules, http-response rules of the backend and then the frontend, persistence cookie, {@code
 * option checkcache}, http-after-response rules. Not applied to 1xx responses other than 101.
 */
public final class ResponsePhases {

    /** The proxy's 502 response for {@code option checkcache}. */
    private static final Reply BLOCKED =
            new Reply(502, null, new Reply.Body.DefaultErrors(), List.of());

    private ResponsePhases() {}

    /**
     * Runs all phases. A final verdict discards the response: termination state and counters are
     * recorded, and the caller only has to send {@link
     * io.aplomb.balancer.routing.reply.Replies#of}. After a verdict that waits for the body, call
     * it again.
     */
    public static Verdict response(Stream stream) {
        HttpHead response = stream.responseHead();
        BackendRuntime backend = stream.backendRuntime();
        if (response == null) {
            return Verdict.Plain.CONTINUE;
        }
        SiteState site = stream.ruleState().site();
        if (site != null) {
            Verdict redirect = InternalRedirects.afterResponse(stream, site);
            if (!redirect.continues()) {
                return redirect;
            }
        }
        if (!stream.ruleState().isWaiting()) {
            capture(response, stream, stream.frontendRuntime().part().captures().response());
            if (backend != null) {
                StickRules.onResponse(backend, stream);
            }
        }
        Verdict verdict = rules(stream);
        if (!verdict.continues()) {
            return recordVerdict(verdict, stream);
        }
        CookieCapture.ofResponse(response, stream);
        // A frontend's cache responds before a backend is chosen.
        verdict = backend == null ? verdict : cookies(response, backend, stream);
        if (!verdict.continues()) {
            return verdict;
        }
        return afterResponse(stream)
                ? Verdict.Plain.CONTINUE
                : recordVerdict(Verdict.Plain.FAILED, stream);
    }

    private static Verdict cookies(HttpHead response, BackendRuntime backend, Stream stream) {
        boolean leaksCookies =
                backend.part().checkCache()
                        && response.contains(FieldName.SET_COOKIE)
                        && Cacheability.of(response, stream).ofCookies();
        boolean done = ResponseCookies.manage(response, backend, stream);
        if (!done || !ResponseCookies.insert(response, backend, stream)) {
            return recordVerdict(Verdict.Plain.FAILED, stream);
        }
        if (leaksCookies) {
            stream.environment()
                    .alert(
                            backend,
                            "Blocking cacheable cookie in response from instance %s, server %s."
                                    .formatted(backend.name(), stream.metrics().serverName()));
            return recordVerdict(new Verdict.Deny(BLOCKED), stream);
        }
        return Verdict.Plain.CONTINUE;
    }

    /**
     * Runs the http-after-response rules, which apply to every response, including locally
     * generated ones.
     *
     * @return false if a rewrite failed in strict mode
     */
    public static boolean afterResponse(Stream stream) {
        NginxRequest nginx = stream.nginx();
        if (nginx != null) {
            NginxActions.beforeResponse(stream.responseBuffer(), stream, nginx);
        }
        return (stream.isOwnBackend() || runAfterResponseRules(stream.backendConfig(), stream))
                && runAfterResponseRules(stream.frontendConfig(), stream);
    }

    private static boolean runAfterResponseRules(Proxy proxy, Stream stream) {
        return HttpRules.runResponse(proxy.rules().httpAfterResponse(), proxy, stream).continues();
    }

    private static Verdict rules(Stream stream) {
        Proxy frontend = stream.frontendConfig();
        Proxy backend = stream.backendConfig();
        if (!stream.isOwnBackend()
                && !stream.ruleState().waitsIn(frontend.rules().httpResponse())) {
            Verdict verdict =
                    HttpRules.runResponse(backend.rules().httpResponse(), backend, stream);
            if (!verdict.continues()) {
                return verdict;
            }
        }
        return HttpRules.runResponse(frontend.rules().httpResponse(), frontend, stream);
    }

    private static void capture(HttpHead response, Stream stream, List<Captures.Slot> slots) {
        for (int i = 0; i < slots.size(); i++) {
            String header = slots.get(i).header();
            int index = header == null ? -1 : RequestPhases.lastIndexOf(response, header);
            if (index >= 0) {
                stream.captures().captureResponse(i, response.value(index));
            }
        }
    }

    private static Verdict recordVerdict(Verdict verdict, Stream stream) {
        switch (verdict) {
            case Verdict.Plain plain -> recordPlainVerdict(plain, stream);
            case Verdict.Deny _, Verdict.Tarpit _ -> {
                stream.count(Counter.DENIED_RESPONSES);
                stream.countServer(Counter.DENIED_RESPONSES);
                stream.termination().end(Cause.PROXY, Phase.HEADERS);
            }
            case Verdict.Return _,
                    Verdict.Redirect _,
                    Verdict.Authenticate _,
                    Verdict.ServerRedirect _,
                    Verdict.Monitor _,
                    Verdict.Statistics _,
                    Verdict.Metrics _,
                    Verdict.File _,
                    Verdict.Cached _ ->
                    stream.termination().end(Cause.LOCAL, Phase.HEADERS);
            case Verdict.WaitForBody _ -> {}
        }
        return verdict;
    }

    private static void recordPlainVerdict(Verdict.Plain verdict, Stream stream) {
        switch (verdict) {
            case CONTINUE, ALLOW, PAUSE -> {}
            case CLOSE, DROP -> {
                stream.count(Counter.DENIED_RESPONSES);
                stream.countServer(Counter.DENIED_RESPONSES);
                stream.termination().end(Cause.PROXY, Phase.HEADERS);
            }
            case MALFORMED, FAILED -> {
                stream.count(Counter.INTERNAL_ERRORS);
                stream.countServer(Counter.INTERNAL_ERRORS);
                stream.termination().end(Cause.PROXY, Phase.HEADERS);
            }
        }
    }
}
