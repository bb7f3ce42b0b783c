package io.aplomb.balancer.routing.stick;

import io.aplomb.balancer.expr.facts.TableDataType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Conjunction of {@code data.<type> <operator> <value>} conditions from a runtime API command. */
public record EntryFilter(List<Condition> conditions) {

    /** Matches every entry. */
    public static final EntryFilter ALL = new EntryFilter(List.of());

    public EntryFilter {
        conditions = List.copyOf(conditions);
    }

    /** A comparison operator. */
    public enum Operator {
        EQ,
        NE,
        LE,
        GE,
        LT,
        GT;

        boolean holds(long value, long wanted) {
            return switch (this) {
                case EQ -> value == wanted;
                case NE -> value != wanted;
                case LE -> value <= wanted;
                case GE -> value >= wanted;
                case LT -> value < wanted;
                case GT -> value > wanted;
            };
        }

        /** Returns the operator with the given name, or null. */
        public static @Nullable Operator of(String name) {
            for (Operator operator : values()) {
                if (operator.name().equalsIgnoreCase(name)) {
                    return operator;
                }
            }
            return null;
        }
    }

    /** One comparison. */
    public record Condition(TableDataType type, Operator operator, long value) {}

    boolean accepts(StickEntry entry, long nowMs) {
        for (Condition condition : conditions) {
            Long value = entry.read(condition.type(), 0, nowMs);
            if (value == null || !condition.operator().holds(value, condition.value())) {
                return false;
            }
        }
        return true;
    }
}
