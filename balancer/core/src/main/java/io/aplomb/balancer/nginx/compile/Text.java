package io.aplomb.balancer.nginx.compile;

import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A word with variables in it, turned into HAProxy's format for messages. */
final class Text {

    /** {@code $name}, {@code ${name}}, {@code $1}. */
    private static final Pattern VARIABLE =
            Pattern.compile("\\$(?:\\{(\\w+)}|([A-Za-z_]\\w*|[0-9]))");

    private final Variables variables;
    private final Map<String, String> here;

    /**
     * @param here what some variables are at this place: formats by name, such as {@code
     *     server_name} or {@code 1}
     */
    Text(Variables variables, Map<String, String> here) {
        this.variables = variables;
        this.here = Map.copyOf(here);
    }

    /** The same with more that is known at a place. */
    Text with(Map<String, String> more) {
        Map<String, String> all = new HashMap<>(here);
        all.putAll(more);
        return new Text(variables, all);
    }

    /** Finds the variables of a text; {@link #name} tells which each is. */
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

    /** The format of a word, for rules of the request. */
    String format(Word word) throws Refusal {
        return format(word, word.text(), false);
    }

    /** The format of a text that stands in a word. */
    String format(Word word, String text) throws Refusal {
        return format(word, text, false);
    }

    /** The format of a word, for rules of the response. */
    String formatAfterwards(Word word) throws Refusal {
        return format(word, word.text(), true);
    }

    /** The format of a text that stands in a word, for rules of the response. */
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

    /** A text that stands for itself in a format. */
    static String literal(String text) {
        return text.replace("%", "%%");
    }

    /** A text as one argument of a fetch or converter. */
    static String quoted(String text) {
        return "'" + text.replace("'", "'\"'\"'") + "'";
    }
}
