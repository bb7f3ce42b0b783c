package io.aplomb.balancer.htaccess;

import io.aplomb.balancer.expr.value.CompiledRegex;
import io.aplomb.balancer.expr.value.RegexMatch;
import io.aplomb.balancer.expr.value.Regexes;
import io.aplomb.base.regex.RegexEngine.LimitException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * A directive, or a section with its contents.
 *
 * @param name as it is written; that of a section begins with {@code <}
 */
record Line(int number, String name, List<String> arguments, List<Line> inside) {
    /** Sections are read by recursion. */
    private static final int MAX_DEPTH = 32;

    private static final Pattern WORD =
            Pattern.compile("\"((?:[^\"\\\\]++|\\\\.)*+)\"|'([^']*+)'|((?:\\\\ |\\S)++)");

    /** The byte order mark of UTF-8. */
    private static final String MARK = "^\\xEF\\xBB\\xBF";

    /** Returns the outermost lines of a file. */
    static List<Line> parse(String text) throws RuleException {
        Line file = new Line(0, "", List.of(), new ArrayList<>());
        Deque<Line> open = new ArrayDeque<>(List.of(file));
        StringBuilder continued = new StringBuilder();
        int number = 0;
        for (String physical : (text.replaceFirst(MARK, "") + "\n\n").lines().toList()) {
            number++;
            if (physical.endsWith("\\")) {
                continued.append(physical, 0, physical.length() - 1);
                continue;
            }
            String line = continued.append(physical).toString().strip();
            continued.setLength(0);
            if (!line.isEmpty() && !line.startsWith("#")) {
                add(number, line, open);
            }
        }
        if (open.size() > 1) {
            throw open.element().refuse("is not closed");
        }
        return file.inside;
    }

    private static void add(int number, String text, Deque<Line> open) throws RuleException {
        boolean section = text.startsWith("<");
        int end = section ? text.lastIndexOf('>') : text.length();
        if (end < 0) {
            throw new RuleException(number, "a '>' is missing");
        }
        List<String> tokens = new ArrayList<>();
        for (Matcher word = WORD.matcher(text.substring(0, end)); word.find(); ) {
            tokens.add(
                    word.group(1) != null
                            ? word.group(1).replace("\\\"", "\"")
                            : word.group(word.group(2) != null ? 2 : 3));
        }
        Line line = new Line(number, tokens.removeFirst(), tokens, new ArrayList<>());
        if (text.startsWith("</")) {
            if (!open.pop().name.equalsIgnoreCase("<" + line.name.substring(2))) {
                throw line.refuse("closes no section");
            }
            return;
        }
        open.element().inside.add(line);
        if (section) {
            open.push(line);
        }
        if (open.size() > MAX_DEPTH) {
            throw line.refuse("is nested too deeply");
        }
    }

    /** Returns the name in lower case. */
    String key() {
        return name.toLowerCase(Locale.ROOT);
    }

    /** Returns an argument, or an empty text if it is missing. */
    String argument(int index) {
        return index < arguments.size() ? arguments.get(index) : "";
    }

    /** Returns an argument in lower case. */
    String keyword(int index) {
        return argument(index).toLowerCase(Locale.ROOT);
    }

    List<String> from(int index) {
        return arguments.subList(Math.min(index, arguments.size()), arguments.size());
    }

    RuleException refuse(String reason) {
        return new RuleException(number, name + (name.startsWith("<") ? "> " : " ") + reason);
    }

    RuleException unsupported(String part) {
        return refuse("with '%s' is not supported".formatted(part));
    }

    Expression expression(String regex, boolean ignoreCase) throws RuleException {
        try {
            return new Expression(this, Regexes.compile(regex, ignoreCase));
        } catch (PatternSyntaxException invalid) {
            throw refuse("has an invalid regular expression");
        }
    }

    /** A regular expression of a line. */
    record Expression(Line line, CompiledRegex regex) {
        @Nullable RegexMatch find(String text) throws RuleException {
            try {
                return regex.find(text);
            } catch (LimitException abandoned) {
                throw line.refuse("has a regular expression that takes too long");
            }
        }
    }
}
