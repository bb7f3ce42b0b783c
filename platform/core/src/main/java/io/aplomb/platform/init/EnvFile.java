package io.aplomb.platform.init;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The reader of an environment file, in the syntax of the Compose specification. Not thread-safe.
 */
public final class EnvFile {
    private static final Pattern START =
            Pattern.compile(
                    "[ \\t]*+(?:export[ \\t]++)?([\\w.\\[\\]-]++)[ \\t]*+(?:([=:])[ \\t]*+|$)");

    /**
     * A line of the file.
     *
     * @param template the value before interpolation, in which a literal dollar sign is doubled;
     *     empty if the line is only a name
     */
    public record Assignment(String name, Optional<String> template, SourcePosition position) {}

    private final String file;
    private final List<String> lines;
    private final Diagnostics errors;
    private int index;

    private EnvFile(String file, String text, Diagnostics errors) {
        this.file = file;
        this.lines = text.lines().toList();
        this.errors = errors;
    }

    /**
     * Returns the valid lines in order. An error does not show its line, which may have a secret.
     */
    public static List<Assignment> read(String file, String text, Diagnostics errors) {
        EnvFile reader = new EnvFile(file, text, errors);
        List<Assignment> assignments = new ArrayList<>();
        for (; reader.index < reader.lines.size(); reader.index++) {
            reader.assignment().ifPresent(assignments::add);
        }
        return assignments;
    }

    private Optional<Assignment> assignment() {
        String line = lines.get(index);
        if (line.isBlank() || line.stripLeading().startsWith("#")) {
            return Optional.empty();
        }
        SourcePosition at = new SourcePosition(file, index + 1, 0);
        Matcher start = START.matcher(line);
        if (!start.lookingAt()) {
            errors.error(at, 0, "this line is not NAME=VALUE");
            return Optional.empty();
        }
        String rest = line.substring(start.end());
        Optional<String> template =
                start.group(2) == null
                        ? Optional.empty()
                        : Optional.of(
                                rest.startsWith("'") || rest.startsWith("\"")
                                        ? quoted(rest, at)
                                        : rest.split(" #", 2)[0].stripTrailing());
        return Optional.of(new Assignment(start.group(1), template, at));
    }

    /** Reads up to the closing quote, which can be in a later line. */
    private String quoted(String first, SourcePosition at) {
        char quote = first.charAt(0);
        StringBuilder value = new StringBuilder();
        String line = first.substring(1);
        while (true) {
            for (int i = 0; i < line.length(); i++) {
                char c = line.charAt(i);
                if (c == quote) {
                    if (!line.substring(i + 1).matches("\\s*(#.*)?")) {
                        errors.error(at, 0, "there is text after the closing quote");
                    }
                    return value.toString();
                } else if (c == '\\' && i + 1 < line.length()) {
                    value.append(escaped(line.charAt(++i), quote));
                } else {
                    value.append(c == '$' && quote == '\'' ? "$$" : c);
                }
            }
            if (++index == lines.size()) {
                errors.error(at, 0, "the quote is not closed");
                return "";
            }
            value.append('\n');
            line = lines.get(index);
        }
    }

    private static String escaped(char c, char quote) {
        int known = quote == '"' ? "nrt\\$".indexOf(c) : -1;
        if (c == quote) {
            return String.valueOf(c);
        }
        return known >= 0
                ? List.of("\n", "\r", "\t", "\\", "$$").get(known)
                : "\\" + (c == '$' ? "$$" : c);
    }
}
