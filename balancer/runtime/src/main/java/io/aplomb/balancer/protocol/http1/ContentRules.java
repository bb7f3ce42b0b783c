package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.routing.rules.TcpRules;
import io.aplomb.balancer.routing.rules.TcpVerdict;
import io.aplomb.balancer.routing.stream.RulePause;
import io.aplomb.balancer.routing.stream.Stream;

/**
 * Evaluation of the {@code tcp-request content} and {@code tcp-response content} rules in HTTP
 * mode, where they precede the HTTP rules (manual 4.2). Request rules see the parsed request and
 * wait only for its body. Response rules see the response only with {@code tcp-response
 * inspect-delay}; without it, HAProxy evaluates them before the response arrives.
 */
final class ContentRules {

    private ContentRules() {}

    /** Result of the content rules. */
    enum Outcome {
        PASS,
        /**
         * A rule is waiting; for a request, see {@link
         * io.aplomb.balancer.routing.stream.RuleState#pause}.
         */
        PAUSE,
        /** Close without a response. */
        CLOSE,
        /** The server's side was closed before a response was seen. */
        NO_RESPONSE,
        /** Drop the connection without notifying the client. */
        DROP
    }

    /**
     * Runs the request rules.
     *
     * @param timeoutMs how much longer a rule may wait for more of the body
     */
    static Outcome onRequest(Proxy proxy, Stream stream, long timeoutMs) {
        stream.inputFinal(timeoutMs <= 0);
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
                stream.ruleState().pause(new RulePause.Input(timeoutMs));
                yield Outcome.PAUSE;
            }
            case PAUSE -> Outcome.PAUSE;
            case REJECT, CLOSE -> Outcome.CLOSE;
            case SILENT_DROP -> Outcome.DROP;
        };
    }

    /** Returns whether the response rules can inspect the response. */
    static boolean inspectsResponses(Stream stream) {
        return stream.backendConfig().rules().responseInspectDelayMs() > 0;
    }

    /**
     * Runs the response rules.
     *
     * @param mayWait whether more of the body may arrive and the inspect delay has not expired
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
            // A response that has already arrived is still forwarded.
            case CLOSE -> inspectsResponses(stream) ? Outcome.PASS : Outcome.NO_RESPONSE;
        };
    }
}
