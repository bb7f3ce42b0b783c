package io.aplomb.databases.server;

import java.io.IOException;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The qualified names of tables, such as {@code shop.orders}. A part with other characters than
 * letters, digits and underscores is in double quotes, as in standard SQL. Thread-safe.
 */
public final class TableNames {
    private static final Pattern PART = Pattern.compile("\\w++|(?:\"[^\"]*+\")++");

    private TableNames() {}

    /** Returns the name that consists of some parts. */
    public static String join(List<String> parts) {
        return parts.stream()
                .map(part -> part.matches("\\w+") ? part : quoted(part))
                .collect(Collectors.joining("."));
    }

    /** Returns an identifier of standard SQL. */
    public static String quoted(String part) {
        return '"' + part.replace("\"", "\"\"") + '"';
    }

    /**
     * Returns the parts of a name.
     *
     * @throws IOException if it does not have that number of parts
     */
    public static List<String> split(String name, int count) throws IOException {
        List<String> parts =
                PART.matcher(name)
                        .results()
                        .map(MatchResult::group)
                        .map(TableNames::plain)
                        .toList();
        if (parts.size() != count) {
            throw new IOException("'%s' is not the name of a table".formatted(name));
        }
        return parts;
    }

    private static String plain(String part) {
        return part.startsWith("\"")
                ? part.substring(1, part.length() - 1).replace("\"\"", "\"")
                : part;
    }
}
