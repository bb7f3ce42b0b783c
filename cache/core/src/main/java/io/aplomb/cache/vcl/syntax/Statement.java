package io.aplomb.cache.vcl.syntax;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A statement before type checking. */
public sealed interface Statement {
    /** {@code set}, with {@code =} or a compound operator. */
    record Assign(Token variable, Token operator, Expression value) implements Statement {}

    record Unset(Token variable) implements Statement {}

    /** {@code call} of a subroutine. */
    record Invoke(Token subroutine) implements Statement {}

    /** {@code return}, with the action in parentheses if it has one. */
    record Return(Token at, Expression.@Nullable Call action) implements Statement {}

    /** {@code new name = module.constructor(...)}. */
    record New(Token name, Expression.Call constructor) implements Statement {}

    /** A call of a function that returns nothing. */
    record Procedure(Expression.Call call) implements Statement {}

    record Block(List<Statement> statements) implements Statement {}

    /** {@code if}, its {@code elsif} branches, and its {@code else} block, which may be empty. */
    record If(List<Branch> branches, Block otherwise) implements Statement {}

    record Branch(Expression condition, Block body) {}
}
