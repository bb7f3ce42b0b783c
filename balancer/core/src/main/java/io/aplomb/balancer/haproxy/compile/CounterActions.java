package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.facts.VariableName;
import io.aplomb.balancer.expr.facts.VariableScope;
import io.aplomb.balancer.expr.facts.VariableTarget;
import io.aplomb.balancer.model.CounterChange;
import io.aplomb.balancer.model.PacketMark;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Argument parsers shared by the actions on counters and variables (manual 4.2 "http-request
 * track-sc").
 */
final class CounterActions {

    /** Default for {@code tune.stick-counters}. */
    static final int DEFAULT_COUNTERS = 3;

    private static final int MAX_ARRAY_INDEX = 99;

    private final LoadContext load;

    CounterActions(LoadContext load) {
        this.load = load;
    }

    /** {@code KEY [table NAME]}. */
    record Tracked(SampleExpression key, @Nullable String table) {}

    Tracked tracked(Line line, ActionParseContext site) throws InvalidLineException {
        SampleExpression key = load.expressions().expression(line, site.point());
        if (!line.takeIf("table")) {
            load.expressions().usesOwnTable(site.proxy(), line.keyword());
            return new Tracked(key, null);
        }
        ConfigToken table = line.take("the name of a table");
        load.expressions().usesTable(table);
        return new Tracked(key, table.text());
    }

    /**
     * Parses the counter number, such as the {@code 0} in {@code sc-inc-gpc0(0)} or {@code
     * track-sc0}.
     */
    int counter(Line line, ActionParseContext site) throws InvalidLineException {
        return site.argument().isEmpty() ? 0 : counter(line, site.argument());
    }

    private int counter(Line line, String text) throws InvalidLineException {
        int counters = load.global().stickCounters;
        int number = BoundedIntegers.integer(text.strip(), 0, counters - 1);
        if (number == BoundedIntegers.NONE) {
            throw line.error(
                    line.last(),
                    "'%s' is not a counter".formatted(text),
                    "expected 0 to %d; raise the limit with 'tune.stick-counters NUMBER' in global"
                            .formatted(counters - 1));
        }
        return number;
    }

    /** Parses the two numbers of {@code sc-inc-gpc(INDEX,COUNTER)}. */
    int[] indexAndCounter(Line line, ActionParseContext site) throws InvalidLineException {
        String[] parts = site.argument().split(",", -1);
        if (parts.length != 2) {
            throw line.error(line.last(), "expected (INDEX,COUNTER)");
        }
        return new int[] {index(line, parts[0]), counter(line, parts[1])};
    }

    private static int index(Line line, String text) throws InvalidLineException {
        int number = BoundedIntegers.integer(text.strip(), 0, MAX_ARRAY_INDEX);
        if (number == BoundedIntegers.NONE) {
            throw line.error(
                    line.last(),
                    "'%s' is not an index".formatted(text),
                    "expected a number from 0 to " + MAX_ARRAY_INDEX);
        }
        return number;
    }

    /** A tag value: a constant or an expression. */
    record Tag(@Nullable SampleExpression expression, long value) {}

    Tag tag(Line line, ActionParseContext site) throws InvalidLineException {
        int number = BoundedIntegers.integer(line.peek(), 0, Integer.MAX_VALUE);
        if (number != BoundedIntegers.NONE) {
            line.take("a number");
            return new Tag(null, number);
        }
        return new Tag(load.expressions().expression(line, site.point()), 0);
    }

    /** Parses {@code sc-inc-gpc(INDEX,COUNTER)}. */
    CounterChange increment(Line line, ActionParseContext site) throws InvalidLineException {
        int[] indexes = indexAndCounter(line, site);
        return new CounterChange(indexes[1], indexes[0], false, null, 1);
    }

    /**
     * Parses {@code sc-add-gpc(INDEX,COUNTER) NUMBER} or {@code sc-set-gpt(INDEX,COUNTER) NUMBER}.
     */
    CounterChange change(Line line, ActionParseContext site, boolean ofTag)
            throws InvalidLineException {
        int[] indexes = indexAndCounter(line, site);
        Tag number = tag(line, site);
        return new CounterChange(
                indexes[1], indexes[0], ofTag, number.expression(), number.value());
    }

    /**
     * Parses the value of {@code set-tos} or {@code set-mark}: decimal, hexadecimal with {@code
     * 0x}, or an expression.
     */
    PacketMark mark(Line line, ActionParseContext site, PacketMark.Kind kind)
            throws InvalidLineException {
        String text = line.peek();
        long max = kind == PacketMark.Kind.TRAFFIC_CLASS ? 0xFF : 0xFFFF_FFFFL;
        if (text.isEmpty() || !Character.isDigit(text.charAt(0))) {
            return new PacketMark(kind, load.expressions().expression(line, site.point()), 0);
        }
        ConfigToken token = line.take("a number");
        try {
            long number = Long.decode(text);
            if (number <= max) {
                return new PacketMark(kind, null, number);
            }
        } catch (NumberFormatException notANumber) {
            // reported below
        }
        throw line.error(
                token,
                "'%s' is not a number from 0 to %d".formatted(text, max),
                "write it in decimal, or in hexadecimal such as 0x10");
    }

    /** Parses the variable name in the parentheses of {@code set-var(txn.name)}. */
    static String variable(Line line, ActionParseContext site) throws InvalidLineException {
        String name = site.argument().split(",", 2)[0].strip();
        ConfigToken at = line.last();
        VariableName variable = VariableName.parse(name);
        if (variable == null) {
            throw line.error(
                    at,
                    "'%s' is not a variable".formatted(name),
                    "its name begins with proc. sess. txn. req. or res.");
        }
        if (variable.scope() == VariableScope.CHECK) {
            throw line.error(at, "'%s' is only available in health checks".formatted(name));
        }
        return name;
    }

    /** Parses a variable with its conditions, as in {@code set-var(txn.name,ifnotset)}. */
    static VariableTarget target(Line line, ActionParseContext site) throws InvalidLineException {
        variable(line, site);
        return target(line, site.argument());
    }

    /**
     * Parses the parenthesized argument of the last token as a variable of any scope with its
     * conditions.
     */
    static VariableTarget target(Line line, String argument) throws InvalidLineException {
        String[] parts = argument.split(",", -1);
        VariableName name = VariableName.parse(parts[0].strip());
        if (name == null) {
            throw line.error(
                    line.last(),
                    "'%s' is not a variable".formatted(parts[0]),
                    "its name begins with proc. sess. txn. req. res. or check.");
        }
        List<VariableTarget.When> conditions = new ArrayList<>();
        for (int i = 1; i < parts.length; i++) {
            VariableTarget.When when = VariableTarget.When.of(parts[i].strip());
            if (when == null) {
                throw line.error(
                        line.last(),
                        "unknown condition '%s'".formatted(parts[i]),
                        "expected ifexists, ifnotexists, ifempty, ifnotempty, ifset, ifnotset,"
                                + " ifgt or iflt");
            }
            conditions.add(when);
        }
        return new VariableTarget(name, conditions);
    }
}
