package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.facts.VariableTarget;
import io.aplomb.balancer.expr.log.LogFormat;
import org.jspecify.annotations.Nullable;

/** Action of a {@code tcp-request} or {@code tcp-response} rule. */
public sealed interface TcpAction {

    record Accept() implements TcpAction {}

    record Reject() implements TcpAction {}

    /** Closes the connection without notifying the peer. */
    record SilentDrop() implements TcpAction {}

    /** {@code tcp-response content close}. */
    record Close() implements TcpAction {}

    /** {@code switch-mode http [proto h2]}. */
    record SwitchToHttp(Bind.@Nullable Protocol protocol) implements TcpAction {}

    /** Expects a PROXY protocol header from this client. */
    record ExpectProxy() implements TcpAction {}

    /** Expects a NetScaler Client IP insertion header from this client. */
    record ExpectNetScaler() implements TcpAction {}

    /** Captures a sample into a slot that the rule declares in its own section. */
    record Capture(SampleExpression value, int slot) implements TcpAction {}

    record SetVariable(
            VariableTarget target, @Nullable SampleExpression value, @Nullable LogFormat format)
            implements TcpAction {}

    record UnsetVariable(String name) implements TcpAction {}

    record SetSource(SampleExpression address) implements TcpAction {}

    record SetDestination(SampleExpression address) implements TcpAction {}

    record SetDestinationPort(SampleExpression port) implements TcpAction {}

    /** {@code track-sc0..N KEY [table NAME]}. */
    record Track(int counter, SampleExpression key, @Nullable String table) implements TcpAction {}

    /** {@code sc-inc-gpc0(N)} and {@code sc-inc-gpc1(N)}. */
    record IncrementCounter(int counter, int gpc) implements TcpAction {}

    /** {@code sc-set-gpt0(N)}. */
    record SetTag(int counter, @Nullable SampleExpression expression, long value)
            implements TcpAction {}

    record SetSourcePort(SampleExpression port) implements TcpAction {}

    /** Sets the log level: 0 (emerg) to 7 (debug), or -1 for silent. */
    record SetLogLevel(int level) implements TcpAction {}

    /** {@code set-nice}: -1024 (served first) to 1024. */
    record SetNice(int nice) implements TcpAction {}

    /** {@code set-priority-class} or, with {@code offset}, {@code set-priority-offset}. */
    record SetPriority(SampleExpression value, boolean offset) implements TcpAction {}

    record ChangeCounter(CounterChange change) implements TcpAction {}

    record MarkPackets(PacketMark mark) implements TcpAction {}

    /** Resolves a host name and waits for the result. */
    record Resolve(NameLookup lookup) implements TcpAction {}

    /**
     * {@code set-retries}.
     *
     * @param expression computes the count; null for a fixed count
     */
    record SetRetries(@Nullable SampleExpression expression, int retries) implements TcpAction {}
}
