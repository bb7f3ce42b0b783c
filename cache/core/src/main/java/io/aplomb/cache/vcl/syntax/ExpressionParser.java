package io.aplomb.cache.vcl.syntax;

import io.aplomb.cache.vcl.syntax.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Recursive descent parser for expressions. */
final class ExpressionParser {
    private static final Set<String> COMPARISONS =
            Set.of("==", "!=", "<", ">", "<=", ">=", "~", "!~");

    /** Bounds the depth of the tree that the interpreter builds from one chain of operators. */
    private static final int MAX_OPERANDS = 1000;

    private final Tokens tokens;

    ExpressionParser(Tokens tokens) {
        this.tokens = tokens;
    }

    Expression expression() {
        return tokens.nested(() -> chain(Set.of("||"), () -> chain(Set.of("&&"), this::negation)));
    }

    private Expression negation() {
        return tokens.peek().is("!")
                ? new Expression.Unary(tokens.take(), comparison())
                : comparison();
    }

    private Expression comparison() {
        Expression left = sum();
        return atOperator(COMPARISONS)
                ? new Expression.Chain(
                        left, List.of(new Expression.Operation(tokens.take(), sum())))
                : left;
    }

    private Expression sum() {
        return chain(
                Set.of("+", "-"), () -> chain(Set.of("*", "/", "%"), () -> methods(primary())));
    }

    private Expression chain(Set<String> operators, Supplier<Expression> operand) {
        Expression first = operand.get();
        List<Expression.Operation> rest = new ArrayList<>();
        while (atOperator(operators)) {
            if (rest.size() == MAX_OPERANDS) {
                throw tokens.peek()
                        .error("more than " + MAX_OPERANDS + " operands in one expression");
            }
            rest.add(new Expression.Operation(tokens.take(), operand.get()));
        }
        return rest.isEmpty() ? first : new Expression.Chain(first, rest);
    }

    private boolean atOperator(Set<String> operators) {
        return tokens.peek().kind() == Kind.SYMBOL && operators.contains(tokens.peek().text());
    }

    private Expression methods(Expression target) {
        if (!tokens.accept(".")) {
            return target;
        }
        Token method = tokens.expect(Kind.NAME, "the name of a method");
        tokens.expect("(");
        tokens.expect(")");
        return tokens.nested(() -> methods(new Expression.Method(method, target)));
    }

    private Expression primary() {
        Token token = tokens.peek();
        if (tokens.accept("(")) {
            Expression inner = expression();
            tokens.expect(")");
            return inner;
        }
        if (tokens.accept("-")) {
            return new Expression.Unary(token, tokens.nested(this::primary));
        }
        return switch (token.kind()) {
            case STRING, BLOB -> new Expression.Literal(tokens.take());
            case INTEGER, REAL ->
                    new Expression.Quantity(
                            tokens.take(),
                            tokens.peek().kind() == Kind.NAME ? tokens.take() : null);
            case NAME -> {
                Token name = dottedName();
                yield tokens.peek().is("(") ? call(name) : new Expression.Name(name);
            }
            case SYMBOL, END ->
                    throw token.error("expected an expression, found " + token.describe());
        };
    }

    /** Parses a name such as {@code req.http.host} or {@code req.http."a.b"} into one token. */
    Token dottedName() {
        Token first = tokens.expect(Kind.NAME, "a name");
        StringBuilder name = new StringBuilder(first.text());
        while (tokens.accept(".")) {
            boolean quoted =
                    tokens.peek().kind() == Kind.STRING && name.toString().endsWith(".http");
            name.append('.')
                    .append(
                            (quoted ? tokens.take() : tokens.expect(Kind.NAME, "a name after '.'"))
                                    .text());
            if (quoted) {
                break;
            }
        }
        return new Token(Kind.NAME, name.toString(), first.position(), first.version());
    }

    Expression.Call call(Token name) {
        List<Expression.Argument> arguments = new ArrayList<>();
        tokens.expect("(");
        if (!tokens.peek().is(")")) {
            do {
                Token parameter = null;
                if (tokens.peek().kind() == Kind.NAME && tokens.peekSecond().is("=")) {
                    parameter = tokens.take();
                    tokens.expect("=");
                }
                arguments.add(new Expression.Argument(parameter, expression()));
            } while (tokens.accept(",") && !tokens.peek().is(")"));
        }
        tokens.expect(")");
        return new Expression.Call(name, arguments);
    }
}
