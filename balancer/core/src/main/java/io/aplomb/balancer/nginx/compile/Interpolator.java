package io.aplomb.balancer.nginx.compile;

import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Variable scope that translates nginx strings with variables to HAProxy log formats. */
final class Interpolator {

    /** {@code $name}, {@code ${name}}, {@code $1}. */
    private static final Pattern VARIABLE =
            Pattern.compile("\\$(?:\\{(\\w+)}|([A-Za-z_]\\w*|[0-9]))");

    private final Variables variables;
    private final boolean onlyResponse;
    private final Map<String, String> locals;

    /**
     * Creates a scope.
     *
     * @param locals formats for the variables that are local to this scope, such as {@code
     *     server_name} or {@code 1}
     */
    Interpolator(Variables variables, Map<String, String> locals) {
        this(variables, locals, false);
    }

    private Interpolator(Variables variables, Map<String, String> locals, boolean onlyResponse) {
        this.onlyResponse = onlyResponse;
        this.variables = variables;
        this.locals = Map.copyOf(locals);
    }

    /** Returns a scope with additional local variables. */
    Interpolator with(Map<String, String> more) {
        Map<String, String> all = new HashMap<>(locals);
        all.putAll(more);
        return new Interpolator(variables, all, onlyResponse);
    }

    /** Returns a scope that translates all text for use in response rules. */
    Interpolator inResponse() {
        return new Interpolator(variables, locals, true);
    }

    /** Returns a matcher for the variables in the text. Use {@link #name} to get each name. */
    static Matcher variablesIn(String text) {
        return VARIABLE.matcher(text);
    }

    static String name(Matcher variable) {
        return variable.group(1) == null ? variable.group(2) : variable.group(1);
    }

    Variables variables() {
        return variables;
    }

    static boolean hasVariables(String text) {
        return VARIABLE.matcher(text).find();
    }

    /** Translates a token for use in request rules. */
    String format(ConfigToken token) throws InvalidLineException {
        return format(token, token.text(), false);
    }

    /** Translates text for use in request rules, reporting errors at the token. */
    String format(ConfigToken token, String text) throws InvalidLineException {
        return format(token, text, false);
    }

    /** Translates a token for use in response rules. */
    String formatForResponse(ConfigToken token) throws InvalidLineException {
        return format(token, token.text(), true);
    }

    /** Translates text for use in response rules, reporting errors at the token. */
    String formatForResponse(ConfigToken token, String text) throws InvalidLineException {
        return format(token, text, true);
    }

    private String format(ConfigToken token, String text, boolean inResponse)
            throws InvalidLineException {
        StringBuilder format = new StringBuilder();
        Matcher variable = VARIABLE.matcher(text);
        int end = 0;
        while (variable.find()) {
            format.append(literal(text.substring(end, variable.start())));
            String name = name(variable);
            String known = locals.get(name);
            if (known != null) {
                format.append(known);
            } else {
                String sample =
                        inResponse || onlyResponse
                                ? variables.sampleForResponse(token, name)
                                : variables.sample(token, name);
                format.append("%[").append(sample).append(']');
            }
            end = variable.end();
        }
        return format.append(literal(text.substring(end))).toString();
    }

    /** Escapes text so that a format renders it literally. */
    static String literal(String text) {
        return text.replace("%", "%%");
    }

    /** Quotes text as one argument of a fetch or converter. */
    static String quoted(String text) {
        return "'" + text.replace("'", "'\"'\"'") + "'";
    }
}
