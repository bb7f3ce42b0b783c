package io.aplomb.balancer.expr.convert;

import io.aplomb.balancer.expr.ArgumentException;
import io.aplomb.balancer.expr.Arguments;
import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.facts.VariableName;
import io.aplomb.balancer.expr.value.SampleType;
import io.aplomb.balancer.expr.value.Value;
import org.jspecify.annotations.Nullable;

/** Converter argument that is either a constant or a variable. */
record Operand(@Nullable Value constant, @Nullable VariableName variable) {

    /** Parses an argument that is an integer or a variable name. */
    static Operand integer(Arguments arguments, int index) throws ArgumentException {
        String text = arguments.text(index);
        VariableName variable = VariableName.parse(text);
        if (variable != null) {
            return new Operand(null, variable);
        }
        try {
            return new Operand(Value.of(Long.parseLong(text)), null);
        } catch (NumberFormatException notANumber) {
            throw new ArgumentException(index, "expects an integer or a variable name");
        }
    }

    /** Parses an argument as a variable name if it is one, otherwise as literal text. */
    static Operand text(Arguments arguments, int index) {
        String text = arguments.text(index);
        VariableName variable = VariableName.parse(text);
        return variable == null ? new Operand(Value.of(text), null) : new Operand(null, variable);
    }

    /** Returns the value cast to the type, or null if the variable is not set or the cast fails. */
    @Nullable Value value(SampleContext context, SampleType type) {
        Value value = variable == null ? constant : context.variables().get(variable);
        return value == null ? null : value.castTo(type);
    }
}
