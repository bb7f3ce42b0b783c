package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.facts.VariableTarget;
import io.aplomb.balancer.expr.log.LogFormat;
import org.jspecify.annotations.Nullable;

/** What a {@code tcp-request} or {@code tcp-response} rule does. */
public sealed interface TcpAction {

    record Accept() implements TcpAction {}

    record Reject() implements TcpAction {}

    /** Closes without the peer learning of it. */
    record SilentDrop() implements TcpAction {}

    /** {@code tcp-response content close}. */
    record Close() implements TcpAction {}

    /** {@code switch-mode http [proto h2]}. */
    record SwitchToHttp(Bind.@Nullable Protocol protocol) implements TcpAction {}

    /** Expects a PROXY protocol header from this client. */
    record ExpectProxy() implements TcpAction {}

    /** Expects the header of NetScaler's Client IP insertion from this client. */
    record ExpectNetScaler() implements TcpAction {}

    /** Into a slot that it has declared in its own section. */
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

    /** 0 (emerg) .. 7 (debug), -1 for silent. */
    record SetLogLevel(int level) implements TcpAction {}

    /** {@code set-nice}: -1024 (served first) to 1024. */
    record SetNice(int nice) implements TcpAction {}

    /** {@code set-priority-class} or, with {@code offset}, {@code set-priority-offset}. */
    record SetPriority(SampleExpression value, boolean offset) implements TcpAction {}

    record ChangeCounter(CounterChange change) implements TcpAction {}

    record MarkPackets(PacketMark mark) implements TcpAction {}

    /** Waits until the name is looked up. */
    record Resolve(NameLookup lookup) implements TcpAction {}

    /**
     * {@code set-retries}.
     *
     * @param expression gives the number; null for a fixed one
     */
    record SetRetries(@Nullable SampleExpression expression, int retries) implements TcpAction {}
}
