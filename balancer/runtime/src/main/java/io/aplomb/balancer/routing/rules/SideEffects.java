package io.aplomb.balancer.routing.rules;

import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.facts.TableDataType;
import io.aplomb.balancer.expr.facts.VariableName;
import io.aplomb.balancer.expr.facts.VariableTarget;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.expr.pattern.BadPatternException;
import io.aplomb.balancer.expr.pattern.PatternSet;
import io.aplomb.balancer.expr.value.SampleType;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.balancer.model.CounterChange;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.NameLookup;
import io.aplomb.balancer.model.PacketMark;
import io.aplomb.balancer.routing.stream.AcceptedSocket;
import io.aplomb.balancer.routing.stream.RulePause;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.TrackedCounters.Origin;
import io.aplomb.balancer.routing.stream.TrackingTable;
import io.aplomb.balancer.state.names.ConfiguredNames;
import io.aplomb.base.net.IpAddress;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Actions that change the stream rather than its messages, shared by HTTP and TCP rules. An action
 * whose sample is absent does nothing.
 */
final class SideEffects {

    private static final Logger LOG = LoggerFactory.getLogger(SideEffects.class);

    /** As in HAProxy ({@code set-retries}). */
    private static final int MAX_RETRIES = 100;

    private SideEffects() {}

    static void setVariable(
            Stream stream,
            VariableTarget target,
            @Nullable SampleExpression expression,
            @Nullable LogFormat format) {
        Value value = expression == null ? null : expression.evaluate(stream);
        if (format != null) {
            value = Value.of(new FormatRenderer(stream).render(format));
        }
        if (value != null) {
            target.assign(stream.variables(), value);
        }
    }

    static void unsetVariable(Stream stream, String name) {
        VariableName variable = ConfiguredNames.variable(name);
        if (variable != null) {
            stream.variables().unset(variable);
        }
    }

    static void capture(Stream stream, SampleExpression expression, int slot, boolean response) {
        String text = expression.evaluateText(stream);
        if (text == null) {
            return;
        }
        if (response) {
            stream.captures().captureResponse(slot, text);
        } else {
            stream.captures().captureRequest(slot, text);
        }
    }

    static void track(
            Stream stream,
            int counter,
            SampleExpression key,
            @Nullable String tableName,
            String proxyName,
            Origin origin) {
        TrackingTable table = stream.environment().table(tableName == null ? proxyName : tableName);
        Value value = table == null ? null : key.evaluate(stream);
        if (table != null && value != null) {
            stream.tables().track(counter, value, table, origin);
        }
    }

    static void increment(Stream stream, int counter, int gpc) {
        TableDataType type = gpc == 1 ? TableDataType.GPC1 : TableDataType.GPC0;
        stream.tables().count(counter, type, 1);
    }

    static void change(Stream stream, CounterChange change) {
        SampleExpression expression = change.expression();
        Long value =
                expression == null ? Long.valueOf(change.value()) : integer(stream, expression);
        if (value == null) {
            return;
        }
        if (change.tag()) {
            stream.tables().store(change.counter(), TableDataType.GPT, change.element(), value);
        } else {
            stream.tables().count(change.counter(), TableDataType.GPC, change.element(), value);
        }
    }

    static void mark(Stream stream, PacketMark mark) {
        AcceptedSocket socket = stream.client().socket();
        SampleExpression expression = mark.expression();
        Long value = expression == null ? Long.valueOf(mark.value()) : integer(stream, expression);
        if (socket == null || value == null) {
            return;
        }
        switch (mark.kind()) {
            case TRAFFIC_CLASS -> socket.trafficClass(value.intValue() & 0xFF);
            case FIREWALL_MARK -> socket.firewallMark(value.intValue());
        }
    }

    static void tag(
            Stream stream, int counter, @Nullable SampleExpression expression, long constant) {
        Long value = expression == null ? Long.valueOf(constant) : integer(stream, expression);
        if (value != null) {
            stream.tables().store(counter, TableDataType.GPT0, 0, value);
        }
    }

    /**
     * Updates a pattern set. An invalid pattern, such as text in a set of addresses, is ignored.
     */
    static void patterns(Stream stream, HttpAction.ChangePatterns action) {
        FormatRenderer renderer = new FormatRenderer(stream);
        String key = renderer.render(action.key());
        PatternSet patterns = action.patterns();
        try {
            switch (action.change()) {
                case DELETE -> patterns.remove(key);
                case ADD -> {
                    if (!patterns.contains(key)) {
                        patterns.add(key, null);
                    }
                }
                case SET -> {
                    LogFormat format = action.value();
                    String value = format == null ? "" : renderer.render(format);
                    if (!patterns.set(key, value)) {
                        patterns.add(key, value);
                    }
                }
            }
        } catch (BadPatternException refused) {
            LOG.debug("a rule cannot change {}: {}", patterns.file(), refused.reason());
        }
    }

    static void timeout(Stream stream, HttpAction.SetTimeout action) {
        SampleExpression expression = action.expression();
        Long timeoutMs =
                expression == null ? Long.valueOf(action.timeoutMs()) : integer(stream, expression);
        if (timeoutMs == null || timeoutMs <= 0) {
            return;
        }
        if (action.tunnel()) {
            stream.ruleState().tunnelTimeoutMs(timeoutMs);
        } else {
            stream.ruleState().serverTimeoutMs(timeoutMs);
        }
    }

    /** Pauses the rules for a DNS lookup. Returns false if there is no name to look up. */
    static boolean lookUp(Stream stream, NameLookup lookup) {
        String host = lookup.name().evaluateText(stream);
        if (host == null || host.isEmpty()) {
            return false;
        }
        stream.ruleState().pause(new RulePause.Name(lookup, host));
        return true;
    }

    /** Pauses the rules for a time. Returns false if the duration is absent or not positive. */
    static boolean pause(Stream stream, HttpAction.Pause action) {
        SampleExpression expression = action.expression();
        Long timeMs =
                expression == null ? Long.valueOf(action.timeMs()) : integer(stream, expression);
        if (timeMs == null || timeMs <= 0) {
            return false;
        }
        stream.ruleState().pause(new RulePause.Time(timeMs));
        return true;
    }

    /** Sets the retry count. Values outside the directive's range are ignored. */
    static void retries(Stream stream, @Nullable SampleExpression expression, int fixed) {
        Long number = expression == null ? Long.valueOf(fixed) : integer(stream, expression);
        if (number != null && number >= 0 && number <= MAX_RETRIES) {
            stream.ruleState().retries(number.intValue());
        }
    }

    static void priority(Stream stream, SampleExpression expression, boolean offset) {
        Long value = integer(stream, expression);
        if (value == null) {
            return;
        }
        if (offset) {
            stream.ruleState().priorityOffsetMs(Math.clamp(value, -524_287, 524_287));
        } else {
            stream.ruleState().priorityClass(Math.clamp(value, -2_047, 2_047));
        }
    }

    static @Nullable IpAddress address(Stream stream, SampleExpression expression) {
        return expression.evaluate(stream, SampleType.ADDR) instanceof Value.IpValue(var address)
                ? address
                : null;
    }

    static void source(Stream stream, SampleExpression expression) {
        IpAddress address = address(stream, expression);
        if (address != null) {
            stream.client().replaceSource(address);
        }
    }

    static void destination(Stream stream, SampleExpression expression) {
        IpAddress address = address(stream, expression);
        if (address != null) {
            stream.client().replaceDestination(address);
        }
    }

    /** Returns the sample as a TCP port, or -1 if it is absent or out of range. */
    static int port(Stream stream, SampleExpression expression) {
        Long value = integer(stream, expression);
        return value == null || value < 0 || value > 65_535 ? -1 : value.intValue();
    }

    private static @Nullable Long integer(Stream stream, SampleExpression expression) {
        Value value = expression.evaluate(stream);
        return value == null ? null : value.asInteger();
    }
}
