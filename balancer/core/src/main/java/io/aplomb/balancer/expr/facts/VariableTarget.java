package io.aplomb.balancer.expr.facts;

import io.aplomb.balancer.expr.value.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Variable to assign, with the conditions that must all hold for the assignment (manual section
 * 7.3.1, "set-var").
 */
public record VariableTarget(VariableName name, List<When> conditions) {
    public VariableTarget {
        conditions = List.copyOf(conditions);
    }

    /** Sets the variable if the conditions hold, and returns whether they did. */
    public boolean assign(Variables variables, Value value) {
        for (When when : conditions) {
            if (!when.holds(name, variables.get(name), value)) {
                return false;
            }
        }
        variables.set(name, value);
        return true;
    }

    /** Condition on the current value and the new one. */
    public enum When {
        IFEXISTS,
        IFNOTEXISTS,
        IFEMPTY,
        IFNOTEMPTY,
        IFSET,
        IFNOTSET,
        IFGT,
        IFLT;

        /** Returns the condition with this name, or null. */
        public static @Nullable When of(String keyword) {
            for (When when : values()) {
                if (when.name().equalsIgnoreCase(keyword)) {
                    return when;
                }
            }
            return null;
        }

        private boolean holds(VariableName name, @Nullable Value old, Value value) {
            boolean exists = old != null || name.scope() == VariableScope.PROC;
            return switch (this) {
                case IFEXISTS -> exists;
                case IFNOTEXISTS -> !exists;
                case IFEMPTY -> isEmpty(value);
                case IFNOTEMPTY -> !isEmpty(value);
                case IFSET -> old != null;
                case IFNOTSET -> old == null;
                case IFGT ->
                        !(old instanceof Value.IntValue(long a)
                                        && value instanceof Value.IntValue(long b))
                                || a > b;
                case IFLT ->
                        !(old instanceof Value.IntValue(long a)
                                        && value instanceof Value.IntValue(long b))
                                || a < b;
            };
        }

        private static boolean isEmpty(Value value) {
            return switch (value) {
                case Value.TextValue(String text) -> text.isEmpty();
                case Value.BinaryValue(byte[] bytes) -> bytes.length == 0;
                case Value.BoolValue _, Value.IntValue _, Value.IpValue _, Value.MethodValue _ ->
                        false;
            };
        }
    }
}
