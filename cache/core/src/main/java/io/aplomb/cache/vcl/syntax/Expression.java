package io.aplomb.cache.vcl.syntax;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** An expression before type checking. */
public sealed interface Expression {
    /** Returns the token at which errors in the expression are reported. */
    Token at();

    /** A string or blob literal. */
    record Literal(Token at) implements Expression {}

    /** A number, with the unit of a duration or a size if it has one. */
    record Quantity(Token at, @Nullable Token unit) implements Expression {}

    /** A name. The text of the token is the whole dotted name. */
    record Name(Token at) implements Expression {}

    /** A call of a function, or of a method of a named object or variable. */
    record Call(Token at, List<Argument> arguments) implements Expression {}

    /** A method without arguments that is applied to a value, as in {@code (a + b).upper()}. */
    record Method(Token at, Expression target) implements Expression {}

    /** {@code !} or {@code -} and its operand. */
    record Unary(Token at, Expression operand) implements Expression {}

    /** Operators of equal precedence, applied from left to right. */
    record Chain(Expression first, List<Operation> rest) implements Expression {
        @Override
        public Token at() {
            return first.at();
        }
    }

    /** An operator and its right operand. */
    record Operation(Token operator, Expression operand) {}

    /** An argument of a call, with its name if it is passed by name. */
    record Argument(@Nullable Token name, Expression value) {}
}
