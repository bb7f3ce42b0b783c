package io.aplomb.vip.keepalived.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Parsed {@code ~SEQ(var, start, step, end)}, {@code ~SEQx(...)} or {@code ~LST(var, value, ...)},
 * which repeats the rest of the line.
 *
 * @param names the parameters that it sets
 * @param iterations their values for each iteration
 * @param end the index at which the rest of the line starts
 */
record Repetition(List<String> names, List<List<String>> iterations, int end) {

    /** More iterations indicate an error. keepalived's example nests three sequences of 254. */
    private static final int MAX_ITERATIONS = 65_536;

    /** Thrown if the arguments are invalid. */
    static final class Malformed extends Exception {
        private static final long serialVersionUID = 1L;

        Malformed(String problem) {
            super(problem, null, false, false);
        }

        String problem() {
            return String.valueOf(getMessage());
        }
    }

    /** Returns whether the text starts with a repetition. */
    static boolean startsWithRepetition(String text) {
        return text.startsWith("~SEQ") || text.startsWith("~LST");
    }

    static Repetition parse(String text) throws Malformed {
        int open = text.indexOf('(');
        int close = text.indexOf(')');
        String kind = open < 0 ? text : text.substring(0, open).strip();
        if (close < 0 || !List.of("~SEQ", "~SEQx", "~LST").contains(kind)) {
            throw new Malformed("'%s' is not followed by (VARIABLE, ...)".formatted(kind));
        }
        List<String> arguments = split(text.substring(open + 1, close));
        return kind.equals("~LST")
                ? list(arguments, close + 1)
                : sequence(arguments, kind.equals("~SEQx"), close + 1);
    }

    private static Repetition sequence(List<String> arguments, boolean hex, int end)
            throws Malformed {
        if (arguments.size() < 2 || arguments.size() > 4) {
            throw new Malformed("a sequence is (VARIABLE, [START, [STEP,]] END)");
        }
        long last = number(arguments.getLast());
        long start = arguments.size() > 2 ? number(arguments.get(1)) : last < 0 ? -1 : 1;
        long step = arguments.size() > 3 ? number(arguments.get(2)) : start <= last ? 1 : -1;
        if (step == 0 || Math.abs(last - start) / Math.abs(step) >= MAX_ITERATIONS) {
            throw new Malformed("a sequence of more than " + MAX_ITERATIONS + " iterations");
        }
        List<List<String>> iterations = new ArrayList<>();
        for (long i = start; step > 0 ? i <= last : i >= last; i += step) {
            iterations.add(List.of(hex ? Long.toHexString(i) : Long.toString(i)));
        }
        return new Repetition(List.of(name(arguments.getFirst())), iterations, end);
    }

    private static Repetition list(List<String> arguments, int end) throws Malformed {
        if (arguments.size() < 2) {
            throw new Malformed("a list is (VARIABLE, VALUE, ...)");
        }
        List<String> names = new ArrayList<>();
        for (String name : group(arguments.getFirst())) {
            names.add(name(name));
        }
        List<List<String>> iterations = new ArrayList<>();
        for (String argument : arguments.subList(1, arguments.size())) {
            List<String> values = group(argument);
            if (values.size() != names.size()) {
                throw new Malformed(
                        "%d variables, but %d values in '%s'"
                                .formatted(names.size(), values.size(), argument));
            }
            iterations.add(values);
        }
        return new Repetition(List.copyOf(names), iterations, end);
    }

    /** Returns the items of {@code {a, b}}, or the text itself if it has no braces. */
    private static List<String> group(String text) throws Malformed {
        return text.startsWith("{") && text.endsWith("}")
                ? split(text.substring(1, text.length() - 1))
                : List.of(text);
    }

    /** Splits at commas outside braces. */
    private static List<String> split(String text) throws Malformed {
        List<String> parts = new ArrayList<>();
        int depth = 0;
        int from = 0;
        for (int i = 0; i <= text.length(); i++) {
            char c = i == text.length() ? ',' : text.charAt(i);
            depth += c == '{' ? 1 : c == '}' ? -1 : 0;
            if (c == ',' && (depth == 0 || i == text.length())) {
                parts.add(text.substring(from, i).strip());
                from = i + 1;
            }
        }
        if (depth != 0) {
            throw new Malformed("unbalanced braces in '%s'".formatted(text));
        }
        return parts;
    }

    private static String name(String text) throws Malformed {
        if (text.isEmpty() || Parameters.endOfName(text, 0) != text.length()) {
            throw new Malformed("'%s' is not the name of a variable".formatted(text));
        }
        return text;
    }

    private static long number(String text) throws Malformed {
        String digits = text.toLowerCase(Locale.ROOT);
        @Nullable Long value = null;
        try {
            value = (long) Integer.decode(digits.startsWith("0x") ? digits : decimal(digits));
        } catch (NumberFormatException _) {
            value = null;
        }
        if (value == null) {
            throw new Malformed("'%s' is not a number".formatted(text));
        }
        return value;
    }

    /** Removes leading zeros, which {@link Integer#decode} would interpret as octal. */
    private static String decimal(String digits) {
        return digits.replaceFirst("^(-?)0+(?=[0-9])", "$1");
    }
}
