package io.aplomb.cache.vcl;

import io.aplomb.base.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A function, constructor or method that VCL can call.
 *
 * @param scope the built-in subroutines from which it may be called
 * @param fixed see {@link Library#fixed}
 */
record Routine(
        String name,
        Type result,
        List<Parameter> parameters,
        Set<Hook> scope,
        boolean fixed,
        Body body) {
    private static final Pattern SIGNATURE = Pattern.compile("(\\w+) (\\w+)\\((.*)\\)");
    private static final Pattern PARAMETER =
            Pattern.compile("(\\[)?(\\w+)(?:\\{([\\w|]+)})? ?(\\w*)(?:=(\"[^\"]*\"|[-\\w.]+))?]?");

    /** The implementation. It returns null for VOID and for an unset value. */
    @FunctionalInterface
    interface Body {
        @Nullable Object call(Task task, Arguments arguments);
    }

    /**
     * @param name empty if the argument cannot be passed by name
     * @param symbols the values of an ENUM
     * @param fallback the value of an omitted argument, if it has one
     */
    record Parameter(
            Type type,
            String name,
            List<String> symbols,
            boolean optional,
            @Nullable Object fallback) {}

    /**
     * Creates a routine from a signature in the notation of the manual pages, such as {@code INT
     * f(STRING s, [REAL r], ENUM{A|B} e=A)}.
     */
    static Routine of(String signature, Set<Hook> scope, Body body) {
        Matcher whole = SIGNATURE.matcher(signature);
        Check.argument(whole.matches(), signature);
        List<Parameter> parameters = new ArrayList<>();
        Matcher match = PARAMETER.matcher(whole.group(3));
        while (match.find()) {
            Type type = Type.valueOf(match.group(2));
            String fallback = match.group(5);
            parameters.add(
                    new Parameter(
                            type,
                            match.group(4),
                            match.group(3) == null
                                    ? List.of()
                                    : List.of(match.group(3).split("\\|")),
                            match.group(1) != null || fallback != null,
                            fallback == null ? null : value(type, fallback)));
        }
        return new Routine(
                whole.group(2), Type.valueOf(whole.group(1)), parameters, scope, false, body);
    }

    private static Object value(Type type, String text) {
        if (type.isIntegral()) {
            return Long.valueOf(text);
        }
        if (type.isFloating()) {
            return Double.valueOf(text);
        }
        return type == Type.BOOL ? Boolean.valueOf(text) : text.replace("\"", "");
    }
}
