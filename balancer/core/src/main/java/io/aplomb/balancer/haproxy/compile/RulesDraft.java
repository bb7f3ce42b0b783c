package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.acl.GuardedList;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.Rule;
import io.aplomb.balancer.model.RuleSets;
import io.aplomb.balancer.model.TcpAction;
import io.aplomb.balancer.model.TraceFilter;
import io.aplomb.base.config.ConfigToken;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Mutable rule sets of a section being parsed, with inherited rules first. */
final class RulesDraft {

    final List<Rule<TcpAction>> tcpRequestConnection = new ArrayList<>();
    final List<Rule<TcpAction>> tcpRequestSession = new ArrayList<>();
    final List<Rule<TcpAction>> tcpRequestContent = new ArrayList<>();
    final List<Rule<TcpAction>> tcpResponseContent = new ArrayList<>();
    final List<Rule<HttpAction>> httpRequest = new ArrayList<>();
    final List<Rule<HttpAction>> httpResponse = new ArrayList<>();
    final List<Rule<HttpAction>> httpAfterResponse = new ArrayList<>();
    final List<Rule<HttpAction.Redirect>> redirects = new ArrayList<>();
    final List<TraceFilter> traces = new ArrayList<>();
    long inspectDelayMs;

    /** The first rule that requires HTTP mode. */
    @Nullable ConfigToken httpRuleAt;

    long responseInspectDelayMs;

    RulesDraft copy() {
        RulesDraft copy = new RulesDraft();
        copy.tcpRequestConnection.addAll(tcpRequestConnection);
        copy.tcpRequestSession.addAll(tcpRequestSession);
        copy.tcpRequestContent.addAll(tcpRequestContent);
        copy.tcpResponseContent.addAll(tcpResponseContent);
        inherit(httpRequest, copy.httpRequest);
        inherit(httpResponse, copy.httpResponse);
        inherit(httpAfterResponse, copy.httpAfterResponse);
        copy.redirects.addAll(redirects);
        copy.inspectDelayMs = inspectDelayMs;
        copy.responseInspectDelayMs = responseInspectDelayMs;
        return copy;
    }

    /**
     * Copies inherited rules. A {@code strict-mode} setting in the defaults ends with those rules.
     */
    private static void inherit(List<Rule<HttpAction>> defaults, List<Rule<HttpAction>> own) {
        own.addAll(defaults);
        if (defaults.stream().anyMatch(rule -> rule.action() instanceof HttpAction.StrictMode)) {
            own.add(
                    new Rule<>(
                            new HttpAction.StrictMode(true), null, defaults.getLast().position()));
        }
    }

    /** Returns the {@code tcp-*} and {@code http-*} rules. */
    Stream<Rule<?>> all() {
        return Stream.of(
                        tcpRequestConnection,
                        tcpRequestSession,
                        tcpRequestContent,
                        tcpResponseContent,
                        httpRequest,
                        httpResponse,
                        httpAfterResponse)
                .flatMap(List::stream);
    }

    void noteHttpRule(ConfigToken at) {
        if (httpRuleAt == null) {
            httpRuleAt = at;
        }
    }

    RuleSets build() {
        return new RuleSets(
                tcpRequestConnection,
                tcpRequestSession,
                tcpRequestContent,
                tcpResponseContent,
                inspectDelayMs,
                responseInspectDelayMs,
                GuardedList.of(httpRequest, Rule::condition),
                GuardedList.of(httpResponse, Rule::condition),
                GuardedList.of(httpAfterResponse, Rule::condition),
                GuardedList.of(redirects, Rule::condition),
                traces);
    }
}
