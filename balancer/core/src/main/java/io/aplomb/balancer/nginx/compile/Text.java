package io.aplomb.balancer.nginx.compile;

import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Variable scope that translates nginx strings with variables to HAProxy log formats. */
final class Text {

    /** {@code $name}, {@code ${name}}, {@code $1}. */
    private static final Pattern VARIABLE =
            Pattern.compile("\\$(?:\\{(\\w+)}|([A-Za-z_]\\w*|[0-9]))");

    private final Variables variables;
    private final Map<String, String> here;

    /** Creates a scope. @param here formats for the variables that are local to this scope, such as {@code server_name} or {@code 1} */
    Text(Variables variables, Map<String, String> here) {
        this.variables = variables;
        this.here = Map.copyOf(here);
    }

    /** Returns a scope with additional local variables. */
    Text with(Map<String, String> more) {
        Map<String, String> all = new HashMap<>(here);
        all.putAll(more);
        return new Text(variables, all);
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
    String format(Word word) throws Refusal {
        return format(word, word.text(), false);
    }

    /** Translates text for use in request rules, reporting errors at the token. */
    String format(Word word, String text) throws Refusal {
        return format(word, text, false);
    }

    /** Translates a token for use in response rules. */
    String formatAfterwards(Word word) throws Refusal {
        return format(word, word.text(), true);
    }

    /** Translates text for use in response rules, reporting errors at the token. */
    String formatAfterwards(Word word, String text) throws Refusal {
        return format(word, text, true);
    }

    private String format(Word word, String text, boolean afterwards) throws Refusal {
        StringBuilder format = new StringBuilder();
        Matcher variable = VARIABLE.matcher(text);
        int end = 0;
        while (variable.find()) {
            format.append(literal(text.substring(end, variable.start())));
            String name = name(variable);
            String known = here.get(name);
            if (known != null) {
                format.append(known);
            } else {
                String sample =
                        afterwards
                                ? variables.afterwards(word, name)
                                : variables.sample(word, name);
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
