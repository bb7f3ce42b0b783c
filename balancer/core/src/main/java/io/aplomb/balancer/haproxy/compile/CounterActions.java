package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.facts.VariableName;
import io.aplomb.balancer.expr.facts.VariableScope;
import io.aplomb.balancer.expr.facts.VariableTarget;
import io.aplomb.balancer.model.CounterChange;
import io.aplomb.balancer.model.PacketMark;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The parts that actions on counters and variables share (manual 4.2 "http-request track-sc"). */
final class CounterActions {

    /** Without {@code tune.stick-counters}. */
    static final int USUAL_COUNTERS = 3;

    private static final int MAX_ARRAY_INDEX = 99;

    private final Load load;

    CounterActions(Load load) {
        this.load = load;
    }

    /** {@code KEY [table NAME]}. */
    record Tracked(SampleExpression key, @Nullable String table) {}

    Tracked tracked(Line line, RuleSite site) throws Refusal {
        SampleExpression key = load.expressions().expression(line, site.point());
        if (!line.takeIf("table")) {
            load.expressions().usesOwnTable(site.proxy(), line.keyword());
            return new Tracked(key, null);
        }
        Word table = line.take("the name of a table");
        load.expressions().usesTable(table);
        return new Tracked(key, table.text());
    }

    /** {@code 0} of {@code sc-inc-gpc0(0)} and of {@code track-sc0}. */
    int counter(Line line, RuleSite site) throws Refusal {
        return site.argument().isEmpty() ? 0 : counter(line, site.argument());
    }

    private int counter(Line line, String text) throws Refusal {
        int counters = load.global().stickCounters;
        int number = Numbers.integer(text.strip(), 0, counters - 1);
        if (number == Numbers.NONE) {
            throw line.error(
                    line.last(),
                    "'%s' is not a counter".formatted(text),
                    "there are 0 to %d; 'tune.stick-counters NUMBER' in global makes more"
                            .formatted(counters - 1));
        }
        return number;
    }

    /** The two numbers of {@code sc-inc-gpc(INDEX,COUNTER)}. */
    int[] indexAndCounter(Line line, RuleSite site) throws Refusal {
        String[] parts = site.argument().split(",", -1);
        if (parts.length != 2) {
            throw line.error(line.last(), "expected (INDEX,COUNTER)");
        }
        return new int[] {index(line, parts[0]), counter(line, parts[1])};
    }

    private static int index(Line line, String text) throws Refusal {
        int number = Numbers.integer(text.strip(), 0, MAX_ARRAY_INDEX);
        if (number == Numbers.NONE) {
            throw line.error(
                    line.last(),
                    "'%s' is not an index".formatted(text),
                    "expected a number from 0 to " + MAX_ARRAY_INDEX);
        }
        return number;
    }

    /** A tag: a number, or an expression that gives one. */
    record Tag(@Nullable SampleExpression expression, long value) {}

    Tag tag(Line line, RuleSite site) throws Refusal {
        int number = Numbers.integer(line.peek(), 0, Integer.MAX_VALUE);
        if (number != Numbers.NONE) {
            line.take("a number");
            return new Tag(null, number);
        }
        return new Tag(load.expressions().expression(line, site.point()), 0);
    }

    /** {@code sc-inc-gpc(INDEX,COUNTER)}. */
    CounterChange increment(Line line, RuleSite site) throws Refusal {
        int[] place = indexAndCounter(line, site);
        return new CounterChange(place[1], place[0], false, null, 1);
    }

    /** {@code sc-add-gpc(INDEX,COUNTER) NUMBER} and {@code sc-set-gpt(INDEX,COUNTER) NUMBER}. */
    CounterChange change(Line line, RuleSite site, boolean ofTag) throws Refusal {
        int[] place = indexAndCounter(line, site);
        Tag number = tag(line, site);
        return new CounterChange(place[1], place[0], ofTag, number.expression(), number.value());
    }

    /**
     * The number after {@code set-tos} or {@code set-mark}: decimal, hexadecimal with {@code 0x},
     * or an expression that gives one.
     */
    PacketMark mark(Line line, RuleSite site, PacketMark.Kind kind) throws Refusal {
        String text = line.peek();
        long most = kind == PacketMark.Kind.TRAFFIC_CLASS ? 0xFF : 0xFFFF_FFFFL;
        if (text.isEmpty() || !Character.isDigit(text.charAt(0))) {
            return new PacketMark(kind, load.expressions().expression(line, site.point()), 0);
        }
        Word word = line.take("a number");
        try {
            long number = Long.decode(text);
            if (number <= most) {
                return new PacketMark(kind, null, number);
            }
        } catch (NumberFormatException notANumber) {
            // said below
        }
        throw line.error(
                word,
                "'%s' is not a number from 0 to %d".formatted(text, most),
                "write it in decimal, or in hexadecimal such as 0x10");
    }

    /** The variable in the parentheses of {@code set-var(txn.name)}. */
    static String variable(Line line, RuleSite site) throws Refusal {
        String name = site.argument().split(",", 2)[0].strip();
        Word at = line.last();
        VariableName variable = VariableName.parse(name);
        if (variable == null) {
            throw line.error(
                    at,
                    "'%s' is not a variable".formatted(name),
                    "its name begins with proc. sess. txn. req. or res.");
        }
        if (variable.scope() == VariableScope.CHECK) {
            throw line.error(at, "'%s' only lives in health checks".formatted(name));
        }
        return name;
    }

    /** The same with its conditions: {@code set-var(txn.name,ifnotset)}. */
    static VariableTarget target(Line line, RuleSite site) throws Refusal {
        variable(line, site);
        return target(line, site.argument());
    }

    /** Reads what stood in the parentheses of the word taken last, whatever the scope. */
    static VariableTarget target(Line line, String argument) throws Refusal {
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
