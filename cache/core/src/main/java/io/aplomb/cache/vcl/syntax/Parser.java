package io.aplomb.cache.vcl.syntax;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.Suggestions;
import io.aplomb.cache.vcl.syntax.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Recursive descent parser for the declarations and statements of VCL. */
public final class Parser {
    /**
     * A parsed program.
     *
     * @param version the version of the main file: 40 or 41
     * @param files the main file and the included files
     */
    public record Result(int version, List<Declaration> declarations, List<SourceFile> files) {}

    private static final List<String> DECLARATIONS =
            List.of("acl", "backend", "import", "include", "probe", "sub", "vcl");
    private static final List<String> STATEMENTS =
            List.of("call", "if", "new", "return", "set", "unset");
    private static final List<String> ACL_FLAGS = List.of("log", "pedantic", "table");
    private static final Map<String, String> VCL_3 =
            Map.of(
                    "remove", "since VCL 4.0 this is 'unset'",
                    "error", "since VCL 4.0 this is 'return (synth(status, reason));'",
                    "purge", "since VCL 4.0 this is 'return (purge);' in vcl_recv",
                    "director",
                            "since VCL 4.0 directors are created in vcl_init with the module 'directors'");

    private final Tokens tokens;
    private final ExpressionParser expressions;

    private Parser(Tokens tokens) {
        this.tokens = tokens;
        expressions = new ExpressionParser(tokens);
    }

    /**
     * Parses a file and the files that it includes.
     *
     * @throws VclException at the first syntax error
     */
    public static Result parse(SourceFile main, SourceFile.Finder finder, Diagnostics diagnostics) {
        Tokens tokens = new Tokens(main, finder, diagnostics);
        Parser parser = new Parser(tokens);
        List<Declaration> declarations = new ArrayList<>();
        while (tokens.peek().kind() != Kind.END) {
            declarations.add(parser.declaration());
        }
        return new Result(tokens.version(), declarations, tokens.files());
    }

    private Declaration declaration() {
        Token keyword = tokens.expect(Kind.NAME, "a declaration");
        return switch (keyword.text()) {
            case "import" -> moduleImport();
            case "sub" -> new Declaration.Sub(name(), block());
            case "backend" -> backend();
            case "probe" -> new Declaration.Probe(name(), attributes());
            case "acl" -> acl();
            default -> throw unknown("declaration", keyword, DECLARATIONS);
        };
    }

    private static VclException unknown(String what, Token first, List<String> known) {
        return first.error(
                "unknown " + what + " '" + first.text() + "'",
                VCL_3.getOrDefault(first.text(), Suggestions.advice(first.text(), known)));
    }

    private Token name() {
        return tokens.expect(Kind.NAME, "a name");
    }

    private Declaration moduleImport() {
        Token module = name();
        Token alias = tokens.accept("as") ? name() : module;
        if (tokens.accept("from")) {
            tokens.expect(Kind.STRING, "a path in quotes");
        }
        tokens.expect(";");
        return new Declaration.Import(alias, module);
    }

    private Declaration backend() {
        Token name = name();
        if (tokens.accept("none") || tokens.accept("None")) {
            tokens.expect(";");
            return new Declaration.Backend(name, List.of(), true);
        }
        return new Declaration.Backend(name, attributes(), false);
    }

    private List<Declaration.Attribute> attributes() {
        List<Declaration.Attribute> attributes = new ArrayList<>();
        tokens.expect("{");
        while (!tokens.accept("}")) {
            tokens.expect(".");
            Token name = name();
            tokens.expect("=");
            if (name.is("probe") && tokens.peek().is("{")) {
                attributes.add(
                        new Declaration.Attribute(
                                name, List.of(), tokens.nested(this::attributes)));
                continue;
            }
            List<Token> value = new ArrayList<>();
            while (tokens.peek().kind() != Kind.SYMBOL && tokens.peek().kind() != Kind.END) {
                value.add(tokens.take());
            }
            if (value.isEmpty()) {
                throw tokens.peek().error("expected a value, found " + tokens.peek().describe());
            }
            tokens.expect(";");
            attributes.add(new Declaration.Attribute(name, value, List.of()));
        }
        return attributes;
    }

    private Declaration acl() {
        Token name = name();
        boolean pedantic = true;
        while (tokens.peek().is("+") || tokens.peek().is("-")) {
            boolean on = tokens.take().is("+");
            Token flag = name();
            if (!ACL_FLAGS.contains(flag.text())) {
                throw unknown("ACL flag", flag, ACL_FLAGS);
            }
            pedantic = flag.is("pedantic") ? on : pedantic;
        }
        List<Declaration.AclEntry> entries = new ArrayList<>();
        tokens.expect("{");
        while (!tokens.accept("}")) {
            entries.add(aclEntry());
        }
        return new Declaration.Acl(name, pedantic, entries);
    }

    private Declaration.AclEntry aclEntry() {
        boolean negated = tokens.accept("!");
        boolean optional = tokens.accept("(");
        negated = negated || tokens.accept("!");
        Token address = tokens.expect(Kind.STRING, "an address in quotes");
        Token mask =
                tokens.accept("/") ? tokens.expect(Kind.INTEGER, "the length of a mask") : null;
        if (optional) {
            tokens.expect(")");
        }
        tokens.expect(";");
        return new Declaration.AclEntry(address, mask, negated, optional);
    }

    private Statement.Block block() {
        tokens.expect("{");
        List<Statement> statements = new ArrayList<>();
        while (!tokens.accept("}")) {
            statements.add(tokens.nested(this::statement));
        }
        return new Statement.Block(statements);
    }

    private Statement statement() {
        if (tokens.peek().is("{")) {
            return block();
        }
        if (tokens.peek().kind() != Kind.NAME) {
            throw tokens.peek()
                    .error("expected a statement or '}', found " + tokens.peek().describe());
        }
        Token first = expressions.dottedName();
        if (first.is("if")) {
            return conditional();
        }
        Statement statement =
                switch (first.text()) {
                    case "set" -> assignment();
                    case "unset" -> new Statement.Unset(expressions.dottedName());
                    case "call" -> new Statement.Invoke(name());
                    case "return" ->
                            new Statement.Return(first, tokens.peek().is(";") ? null : action());
                    case "new" -> construction();
                    default -> {
                        if (!tokens.peek().is("(")) {
                            throw unknown("statement", first, STATEMENTS);
                        }
                        yield new Statement.Procedure(expressions.call(first));
                    }
                };
        tokens.expect(";");
        return statement;
    }

    private Statement assignment() {
        Token variable = expressions.dottedName();
        Token operator = tokens.take();
        if (Stream.of("=", "+=", "-=", "*=", "/=").noneMatch(operator::is)) {
            throw operator.error("expected '=', found " + operator.describe());
        }
        return new Statement.Assign(variable, operator, expressions.expression());
    }

    private Statement construction() {
        Token name = name();
        tokens.expect("=");
        return new Statement.New(name, expressions.call(expressions.dottedName()));
    }

    private Expression.Call action() {
        tokens.expect("(");
        Token name = tokens.expect(Kind.NAME, "an action");
        boolean hasArguments = tokens.peek().is("(");
        Expression.Call action =
                hasArguments ? expressions.call(name) : new Expression.Call(name, List.of());
        if (hasArguments && action.arguments().isEmpty()) {
            throw name.error(
                    "'" + name.text() + "' has an empty list of arguments",
                    "remove the parentheses");
        }
        tokens.expect(")");
        return action;
    }

    private Statement conditional() {
        List<Statement.Branch> branches = new ArrayList<>();
        while (true) {
            tokens.expect("(");
            Expression condition = expressions.expression();
            tokens.expect(")");
            branches.add(new Statement.Branch(condition, block()));
            if (tokens.accept("else")) {
                if (!tokens.accept("if")) {
                    return new Statement.If(branches, block());
                }
            } else if (!tokens.accept("elsif")
                    && !tokens.accept("elseif")
                    && !tokens.accept("elif")) {
                return new Statement.If(branches, new Statement.Block(List.of()));
            }
        }
    }
}
