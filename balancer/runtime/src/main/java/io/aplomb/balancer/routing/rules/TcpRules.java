package io.aplomb.balancer.routing.rules;

import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.acl.Condition;
import io.aplomb.balancer.expr.acl.Outcome;
import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.Rule;
import io.aplomb.balancer.model.TcpAction;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.Termination.Cause;
import io.aplomb.balancer.routing.stream.Termination.Phase;
import io.aplomb.balancer.routing.stream.TrackedCounters.Origin;
import io.aplomb.balancer.state.Counter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Interpreter of {@code tcp-request} and {@code tcp-response} rules (manual 4.2). A rule set
 * accepts unless a rule decides otherwise. This class counts rejections and records them in the
 * termination state.
 */
public final class TcpRules {

    private TcpRules() {}

    /** The layer of a rule set. */
    private enum Layer {
        CONNECTION,
        SESSION,
        REQUEST_CONTENT,
        RESPONSE_CONTENT
    }

    /**
     * Runs the connection rules, after accept and before any handshake. Their tracking lasts for
     * the connection.
     */
    public static TcpVerdict connection(Stream stream) {
        Proxy proxy = stream.frontendConfig();
        TcpVerdict verdict =
                run(proxy.rules().tcpRequestConnection(), proxy, stream, Layer.CONNECTION);
        stream.client().commitOverridesAsTransport();
        if (verdict == TcpVerdict.REJECT || verdict == TcpVerdict.SILENT_DROP) {
            stream.countFrontend(Counter.DENIED_CONNECTIONS);
        }
        return verdict;
    }

    /** Runs the session rules, after the handshakes. */
    public static TcpVerdict session(Stream stream) {
        Proxy proxy = stream.frontendConfig();
        TcpVerdict verdict = run(proxy.rules().tcpRequestSession(), proxy, stream, Layer.SESSION);
        if (verdict == TcpVerdict.REJECT || verdict == TcpVerdict.SILENT_DROP) {
            stream.countFrontend(Counter.DENIED_SESSIONS);
            return verdict;
        }
        stream.client().commitOverrides();
        stream.tables().sessionAccepted();
        return verdict;
    }

    /**
     * Runs the request content rules of the frontend or, later, the backend. After {@link
     * TcpVerdict#MORE_INPUT}, call it again when more data arrives, or with the input marked final
     * when {@link io.aplomb.balancer.model.RuleSets#inspectDelayMs()} expires.
     */
    public static TcpVerdict requestContent(Proxy proxy, Stream stream) {
        TcpVerdict verdict =
                run(proxy.rules().tcpRequestContent(), proxy, stream, Layer.REQUEST_CONTENT);
        if (verdict == TcpVerdict.REJECT || verdict == TcpVerdict.SILENT_DROP) {
            stream.count(Counter.DENIED_REQUESTS);
            stream.termination().end(Cause.PROXY, Phase.REQUEST);
        }
        return verdict;
    }

    /** Runs the backend's response content rules. */
    public static TcpVerdict responseContent(Proxy proxy, Stream stream) {
        stream.startResponseRules();
        TcpVerdict verdict =
                run(proxy.rules().tcpResponseContent(), proxy, stream, Layer.RESPONSE_CONTENT);
        if (verdict == TcpVerdict.REJECT || verdict == TcpVerdict.SILENT_DROP) {
            stream.count(Counter.DENIED_RESPONSES);
            stream.countServer(Counter.DENIED_RESPONSES);
            stream.termination().end(Cause.PROXY, Phase.DATA);
        }
        return verdict;
    }

    private static TcpVerdict run(
            List<Rule<TcpAction>> rules, Proxy proxy, Stream stream, Layer layer) {
        stream.evaluateIn(proxy);
        TcpVerdict accepting = TcpVerdict.ACCEPT;
        for (int i = stream.ruleState().startOf(rules); i < rules.size(); i++) {
            Rule<TcpAction> rule = rules.get(i);
            Condition condition = rule.condition();
            Outcome outcome = condition == null ? Outcome.HOLDS : condition.test(stream);
            boolean content = layer == Layer.REQUEST_CONTENT || layer == Layer.RESPONSE_CONTENT;
            boolean waits =
                    outcome == Outcome.UNDECIDED
                            || (outcome == Outcome.HOLDS && awaitsSample(rule.action(), stream));
            if (content && waits && !stream.inputIsFinal()) {
                stream.ruleState().waitAt(rules, i);
                return TcpVerdict.MORE_INPUT;
            }
            if (outcome != Outcome.HOLDS) {
                continue;
            }
            TcpVerdict verdict = act(rule.action(), proxy, stream, layer);
            if (verdict == TcpVerdict.PAUSE) {
                stream.ruleState().waitAt(rules, i + 1);
                return verdict;
            }
            if (verdict == TcpVerdict.EXPECT_PROXY || verdict == TcpVerdict.EXPECT_NETSCALER) {
                accepting = verdict;
            } else if (verdict != null) {
                if (content) {
                    stream.ruleState().endedBy(rule);
                }
                stream.ruleState().doneWaiting();
                return verdict == TcpVerdict.ACCEPT ? accepting : verdict;
            }
        }
        stream.ruleState().doneWaiting();
        return accepting;
    }

    /** Returns whether a capture or track action must wait for its sample, as conditions do. */
    private static boolean awaitsSample(TcpAction action, Stream stream) {
        SampleExpression sample =
                switch (action) {
                    case TcpAction.Capture capture -> capture.value();
                    case TcpAction.Track track -> track.key();
                    default -> null;
                };
        return sample != null && sample.mayChange(stream) && sample.evaluate(stream) == null;
    }

    /** Runs an action. Returns its verdict, or null to continue with the next rule. */
    private static @Nullable TcpVerdict act(
            TcpAction action, Proxy proxy, Stream stream, Layer layer) {
        return switch (action) {
            case TcpAction.Accept _ -> TcpVerdict.ACCEPT;
            case TcpAction.Reject _ -> TcpVerdict.REJECT;
            case TcpAction.SilentDrop _ -> TcpVerdict.SILENT_DROP;
            case TcpAction.SwitchToHttp(Bind.Protocol protocol) ->
                    switch (protocol) {
                        case HTTP_1 -> TcpVerdict.SWITCH_TO_HTTP1;
                        case HTTP_2 -> TcpVerdict.SWITCH_TO_HTTP2;
                        case null, default -> TcpVerdict.SWITCH_TO_HTTP;
                    };
            case TcpAction.Close _ -> TcpVerdict.CLOSE;
            case TcpAction.ExpectNetScaler _ -> TcpVerdict.EXPECT_NETSCALER;
            case TcpAction.ExpectProxy _ -> TcpVerdict.EXPECT_PROXY;
            case TcpAction.Resolve(var lookup) ->
                    SideEffects.lookUp(stream, lookup) ? TcpVerdict.PAUSE : null;
            default -> {
                change(action, proxy, stream, layer);
                yield null;
            }
        };
    }

    private static void change(TcpAction action, Proxy proxy, Stream stream, Layer layer) {
        switch (action) {
            case TcpAction.Capture(var value, int slot) -> {
                if (proxy == stream.frontendConfig()) {
                    SideEffects.capture(stream, value, slot, false);
                }
            }
            case TcpAction.SetVariable(var name, var value, var format) ->
                    SideEffects.setVariable(stream, name, value, format);
            case TcpAction.UnsetVariable(var name) -> SideEffects.unsetVariable(stream, name);
            case TcpAction.SetSource(var address) -> SideEffects.source(stream, address);
            case TcpAction.SetDestination(var address) -> SideEffects.destination(stream, address);
            case TcpAction.SetSourcePort(var expression) -> {
                int port = SideEffects.port(stream, expression);
                if (port >= 0) {
                    stream.client().replaceSourcePort(port);
                }
            }
            case TcpAction.SetDestinationPort(var expression) -> {
                int port = SideEffects.port(stream, expression);
                if (port >= 0) {
                    stream.client().replaceDestinationPort(port);
                }
            }
            case TcpAction.Track(int counter, var key, var table) -> {
                boolean ofSession = layer == Layer.CONNECTION || layer == Layer.SESSION;
                SideEffects.track(
                        stream,
                        counter,
                        key,
                        table,
                        proxy.name(),
                        ofSession ? Origin.SESSION : Origin.CONTENT);
            }
            case TcpAction.IncrementCounter(int counter, int gpc) ->
                    SideEffects.increment(stream, counter, gpc);
            case TcpAction.SetTag(int counter, var expression, long value) ->
                    SideEffects.tag(stream, counter, expression, value);
            case TcpAction.ChangeCounter(var counter) -> SideEffects.change(stream, counter);
            case TcpAction.MarkPackets(var mark) -> SideEffects.mark(stream, mark);
            case TcpAction.SetNice(int nice) -> stream.ruleState().nice(nice);
            case TcpAction.SetLogLevel(int level) -> stream.ruleState().logLevel(level);
            case TcpAction.SetPriority(var value, boolean offset) ->
                    SideEffects.priority(stream, value, offset);
            case TcpAction.SetRetries(var expression, int retries) ->
                    SideEffects.retries(stream, expression, retries);
            case TcpAction.Accept _,
                    TcpAction.Reject _,
                    TcpAction.SilentDrop _,
                    TcpAction.Close _,
                    TcpAction.SwitchToHttp _,
                    TcpAction.ExpectProxy _,
                    TcpAction.ExpectNetScaler _,
                    TcpAction.Resolve _ -> {
                // The caller has already turned these into verdicts.
            }
        }
    }
}
