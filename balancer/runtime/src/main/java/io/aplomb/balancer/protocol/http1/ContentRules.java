package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.routing.rules.TcpRules;
import io.aplomb.balancer.routing.rules.TcpVerdict;
import io.aplomb.balancer.routing.stream.RulePause;
import io.aplomb.balancer.routing.stream.Stream;

/**
 * The {@code tcp-request content} and {@code tcp-response content} rules of a proxy in HTTP mode:
 * they run before the HTTP rules (manual 4.2). Those of the request see it parsed, and wait only
 * for its body. Those of the response see it only with {@code tcp-response inspect-delay}: without,
 * HAProxy decides before the response is there.
 */
final class ContentRules {

    private ContentRules() {}

    /** What becomes of the request. */
    enum Outcome {
        PASS,
        /**
         * A rule waits; for a request, see {@link
         * io.aplomb.balancer.routing.stream.RuleState#pause}.
         */
        PAUSE,
        /** Close without an answer. */
        CLOSE,
        /** The server's side was closed before a response was seen. */
        NO_RESPONSE,
        /** Forget the connection without telling the client. */
        DROP
    }

    /**
     * @param patienceMs how long a rule may still wait for more of the body
     */
    static Outcome onRequest(Proxy proxy, Stream stream, long patienceMs) {
        stream.inputFinal(patienceMs <= 0);
        TcpVerdict verdict = TcpRules.requestContent(proxy, stream);
        stream.inputFinal(true);
        return switch (verdict) {
            case ACCEPT,
                    SWITCH_TO_HTTP,
                    SWITCH_TO_HTTP1,
                    SWITCH_TO_HTTP2,
                    EXPECT_PROXY,
                    EXPECT_NETSCALER,
                    FAILED ->
                    Outcome.PASS;
            case MORE_INPUT -> {
                stream.ruleState().pause(new RulePause.Input(patienceMs));
                yield Outcome.PAUSE;
            }
            case PAUSE -> Outcome.PAUSE;
            case REJECT, CLOSE -> Outcome.CLOSE;
            case SILENT_DROP -> Outcome.DROP;
        };
    }

    /** Whether the rules of the response can read it. */
    static boolean readResponses(Stream stream) {
        return stream.backendConfig().rules().responseInspectDelayMs() > 0;
    }

    /**
     * @param mayWait more of the body may come, and there is time for it
     */
    static Outcome onResponse(Stream stream, boolean mayWait) {
        Proxy proxy = stream.backendConfig();
        if (proxy.rules().tcpResponseContent().isEmpty()) {
            return Outcome.PASS;
        }
        stream.inputFinal(!mayWait);
        TcpVerdict verdict = TcpRules.responseContent(proxy, stream);
        stream.inputFinal(true);
        return switch (verdict) {
            case MORE_INPUT -> Outcome.PAUSE;
            case ACCEPT,
                    SWITCH_TO_HTTP,
                    SWITCH_TO_HTTP1,
                    SWITCH_TO_HTTP2,
                    EXPECT_PROXY,
                    EXPECT_NETSCALER,
                    PAUSE,
                    FAILED ->
                    Outcome.PASS;
            case REJECT -> Outcome.CLOSE;
            case SILENT_DROP -> Outcome.DROP;
            // A response that is there already passes all the same.
            case CLOSE -> readResponses(stream) ? Outcome.PASS : Outcome.NO_RESPONSE;
        };
    }
}
