package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.acl.GuardedList;
import java.util.List;

/**
 * Rule sets of a proxy, each in configuration order. A request passes through tcp-request
 * connection, session and content, then http-request and redirect. A response passes through
 * tcp-response content, http-response and http-after-response (manual 4.1, "Processing order").
 *
 * @param inspectDelayMs {@code tcp-request inspect-delay}, 0 for none
 */
public record RuleSets(
        List<Rule<TcpAction>> tcpRequestConnection,
        List<Rule<TcpAction>> tcpRequestSession,
        List<Rule<TcpAction>> tcpRequestContent,
        List<Rule<TcpAction>> tcpResponseContent,
        long inspectDelayMs,
        long responseInspectDelayMs,
        GuardedList<Rule<HttpAction>> httpRequest,
        GuardedList<Rule<HttpAction>> httpResponse,
        GuardedList<Rule<HttpAction>> httpAfterResponse,
        GuardedList<Rule<HttpAction.Redirect>> redirects,
        List<TraceFilter> traces) {

    public RuleSets {
        tcpRequestConnection = List.copyOf(tcpRequestConnection);
        tcpRequestSession = List.copyOf(tcpRequestSession);
        tcpRequestContent = List.copyOf(tcpRequestContent);
        tcpResponseContent = List.copyOf(tcpResponseContent);
        traces = List.copyOf(traces);
    }
}
