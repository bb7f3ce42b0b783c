package io.aplomb.balancer.expr.parser;

import io.aplomb.balancer.expr.ArgumentException;
import io.aplomb.balancer.expr.ArgumentType;
import io.aplomb.balancer.expr.Arguments;
import io.aplomb.balancer.expr.CompiledFetch;
import io.aplomb.balancer.expr.Converter;
import io.aplomb.balancer.expr.Parameter;
import io.aplomb.balancer.expr.Reference;
import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.SampleExpression.Step;
import io.aplomb.balancer.expr.SampleFetch;
import io.aplomb.balancer.expr.Signature;
import io.aplomb.balancer.expr.convert.Converters;
import io.aplomb.balancer.expr.fetch.Fetches;
import io.aplomb.balancer.expr.parser.ExpressionText.Part;
import io.aplomb.balancer.expr.parser.ExpressionText.RawArgument;
import io.aplomb.balancer.expr.parser.ExpressionText.SyntaxException;
import io.aplomb.balancer.expr.pattern.PatternSets;
import io.aplomb.balancer.expr.pattern.SampleResources;
import io.aplomb.balancer.expr.value.SampleType;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.Suggestions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Compiler for sample expressions such as {@code hdr(host),lower} (HAProxy manual, section 7.3).
 */
public final class SampleParser {

    /** Maximum length of an expression. A configuration line cannot be longer. */
    static final int MAX_EXPRESSION_CHARS = 65_536;

    private static final String FETCH = "fetch method";

    private final SampleResources resources;
    private final PatternSets patterns;
    private Function<String, @Nullable CompiledFetch> acls = _ -> null;

    /** Creates a parser that reads the files named in expressions from {@code resources}. */
    public SampleParser(SampleResources resources) {
        this.resources = resources;
        this.patterns = new PatternSets(resources);
    }

    /** Compiles an expression that refers to no file. See {@link #read}. */
    public static @Nullable SampleExpression parse(
            String text, SourcePosition position, Diagnostics out) {
        return new SampleParser(SampleResources.NONE).read(text, position, out);
    }

    /**
     * Returns whether the token starts with a converter, and so can continue the preceding
     * expression.
     */
    public static boolean beginsWithConverter(String token) {
        return Converters.find(token.split("[(,]", 2)[0]) != null;
    }

    /** Sets the ACLs, as boolean fetches by name, that the following expressions can refer to. */
    public void useAcls(Function<String, @Nullable CompiledFetch> byName) {
        acls = byName;
    }

    /** Returns the pattern sets and maps used by the expressions compiled so far. */
    public PatternSets patterns() {
        return patterns;
    }

    /**
     * Compiles an expression.
     *
     * @param text one token, with the configuration's own quoting already resolved
     * @param position the start of the text
     * @return the expression, or null after reporting an error
     */
    public @Nullable SampleExpression read(String text, SourcePosition position, Diagnostics out) {
        if (text.length() > MAX_EXPRESSION_CHARS) {
            out.error(position, 0, "expression is too long");
            return null;
        }
        try {
            return new Compilation(text, position, out).compile(ExpressionText.split(text));
        } catch (SyntaxException e) {
            String message = e.getMessage() == null ? "syntax error" : e.getMessage();
            out.error(shifted(position, e.offset), 1, message);
            return null;
        }
    }

    private static SourcePosition shifted(SourcePosition position, int offset) {
        return position.column() == 0
                ? position
                : new SourcePosition(position.file(), position.line(), position.column() + offset);
    }

    /** Aborts compilation after an error has been reported. */
    private static final class CompilationAborted extends Exception {
        CompilationAborted() {
            super(null, null, false, false);
        }
    }

    private final class Compilation {
        private final String text;
        private final SourcePosition position;
        private final Diagnostics out;
        private final List<Reference> references = new ArrayList<>();

        Compilation(String text, SourcePosition position, Diagnostics out) {
            this.text = text;
            this.position = position;
            this.out = out;
        }

        @Nullable SampleExpression compile(List<Part> parts) {
            try {
                Part first = parts.getFirst();
                SampleFetch fetch = fetch(first);
                CompiledFetch compiled =
                        compiled(
                                first,
                                "fetch method",
                                fetch.signature(),
                                fetch.compiler()::compile);
                List<Step> steps = new ArrayList<>();
                SampleType type = fetch.signature().output();
                for (Part part : parts.subList(1, parts.size())) {
                    Step step = step(part, type);
                    steps.add(step);
                    type = step.signature().outputFor(type);
                }
                return new SampleExpression(text, fetch.signature(), compiled, steps, references);
            } catch (CompilationAborted _) {
                return null;
            }
        }

        private SampleFetch fetch(Part part) throws CompilationAborted {
            SampleFetch fetch = Fetches.find(part.name());
            if (fetch != null) {
                return fetch;
            }

            throw unknown(part, FETCH, Fetches.names());
        }

        private Step step(Part part, SampleType type) throws CompilationAborted {
            Converter converter = Converters.find(part.name());
            if (converter == null) {
                String reason = Converters.unavailableReason(part.name());
                if (reason != null) {
                    throw reject(
                            part, "converter '" + part.name() + "' is not available: " + reason);
                }
                throw unknown(part, "converter", Converters.names());
            }
            Signature signature = converter.signature();
            if (!type.castsTo(signature.input())) {
                out.error(
                        shifted(position, part.offset()),
                        part.name().length(),
                        "converter '" + part.name() + "' cannot be applied",
                        "it takes %s and is given %s"
                                .formatted(signature.input().label(), type.label()));
                throw new CompilationAborted();
            }
            return new Step(
                    signature,
                    compiled(part, "converter", signature, converter.compiler()::compile));
        }

        private <T> T compiled(Part part, String kind, Signature signature, Binder<T> binder)
                throws CompilationAborted {
            Arguments arguments = arguments(part, kind, signature);
            try {
                return binder.bind(arguments);
            } catch (ArgumentException e) {
                int index = e.index();
                List<RawArgument> raw = part.arguments();
                int offset =
                        raw != null && index < raw.size() ? raw.get(index).offset() : part.offset();
                out.error(
                        shifted(position, offset),
                        1,
                        "invalid args in %s '%s' : %s"
                                .formatted(kind, part.name(), e.getMessage()));
                throw new CompilationAborted();
            }
        }

        private Arguments arguments(Part part, String kind, Signature signature)
                throws CompilationAborted {
            List<RawArgument> raw = writtenArguments(part);
            List<Parameter> parameters = signature.parameters();
            int required = signature.requiredCount();
            if (raw.size() > parameters.size()) {
                int offset = raw.get(parameters.size()).offset() - (parameters.isEmpty() ? 0 : 1);
                throw invalidArgument(
                        part,
                        kind,
                        Math.max(1, parameters.size()),
                        offset,
                        "expected ')' before '" + text.substring(offset) + "'");
            }
            if (raw.size() < required) {
                String label = parameters.get(raw.size()).type().label();
                String problem =
                        raw.isEmpty()
                                ? "expected type '%s' at position 1, but got nothing"
                                        .formatted(label)
                                : "missing arguments (got %d/%d), type '%s' expected"
                                        .formatted(raw.size(), required, label);
                throw invalidArgument(part, kind, raw.size() + 1, part.offset(), problem);
            }
            List<@Nullable Object> values = new ArrayList<>();
            for (int i = 0; i < raw.size(); i++) {
                values.add(value(raw.get(i), i, parameters.get(i), kind, part));
            }
            return new Arguments(values, resources, patterns, acls, position);
        }

        /**
         * Reports an invalid argument with HAProxy's message, which differs between fetches and
         * converters.
         */
        private CompilationAborted invalidArgument(
                Part part, String kind, int number, int offset, String problem) {
            String start =
                    kind.equals(FETCH)
                            ? "%s '%s'".formatted(kind, part.name())
                            : "invalid arg %d in %s '%s'".formatted(number, kind, part.name());
            out.error(shifted(position, offset), 1, start + " : " + problem);
            return new CompilationAborted();
        }

        /**
         * Returns the arguments as written. The single empty argument of {@code name()} counts as
         * none, except for {@code str()}.
         */
        private List<RawArgument> writtenArguments(Part part) {
            List<RawArgument> raw = part.arguments();
            if (raw == null) {
                return List.of();
            }
            boolean justParentheses =
                    raw.size() == 1
                            && raw.getFirst().text().isEmpty()
                            && text.charAt(raw.getFirst().offset()) == ')';
            boolean takesText = Fetches.find(part.name()) != null && part.name().equals("str");
            return justParentheses && !takesText ? List.of() : raw;
        }

        private @Nullable Object value(
                RawArgument raw, int index, Parameter parameter, String kind, Part part)
                throws CompilationAborted {
            String argument = raw.text();
            if (argument.isEmpty()
                    && !parameter.required()
                    && parameter.type() != ArgumentType.TEXT) {
                return null;
            }
            Object value = ArgumentReader.read(argument, parameter.type());
            if (value == null && parameter.type() == ArgumentType.VARIABLE) {
                out.error(
                        shifted(position, raw.offset()),
                        Math.max(1, argument.length()),
                        ("invalid args in %s '%s' : invalid variable name '%s'. A variable name"
                                        + " must be start by its scope. The scope can be 'proc', 'sess',"
                                        + " 'txn', 'req', 'res' or 'check'")
                                .formatted(kind, part.name(), argument));
                throw new CompilationAborted();
            }
            String problem = problem(argument, value, index, parameter);
            if (problem != null) {
                throw invalidArgument(part, kind, index + 1, raw.offset(), problem);
            }
            if (parameter.type().isReference() && !argument.isEmpty()) {
                references.add(new Reference(parameter.type(), argument));
            }
            return value;
        }

        private static @Nullable String problem(
                String argument, @Nullable Object value, int index, Parameter parameter) {
            String label = parameter.type().label();
            if (value == null && argument.isEmpty()) {
                return "expected type '%s' at position %d, but got nothing"
                        .formatted(label, index + 1);
            }
            if (value == null) {
                return "failed to parse '%s' as type '%s' at position %d"
                        .formatted(argument, label, index + 1);
            }
            boolean outside =
                    value instanceof Long number
                            && (number < parameter.min() || number > parameter.max());
            return outside
                    ? "'%s' is not within %d and %d"
                            .formatted(argument, parameter.min(), parameter.max())
                    : null;
        }

        private CompilationAborted unknown(Part part, String kind, Collection<String> known) {
            SourcePosition where = shifted(position, part.offset());
            String message = "unknown " + kind + " '" + part.name() + "'";
            Suggestions.nearest(part.name(), known)
                    .ifPresentOrElse(
                            suggestion ->
                                    out.error(
                                            where,
                                            part.name().length(),
                                            message,
                                            "did you mean '" + suggestion + "'?"),
                            () -> out.error(where, part.name().length(), message));
            return new CompilationAborted();
        }

        private CompilationAborted reject(Part part, String message) {
            out.error(shifted(position, part.offset()), part.name().length(), message);
            return new CompilationAborted();
        }
    }

    /** Common form of the fetch and converter compilers. */
    private interface Binder<T> {
        T bind(Arguments arguments) throws ArgumentException;
    }
}
