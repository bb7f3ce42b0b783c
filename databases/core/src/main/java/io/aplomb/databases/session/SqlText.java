package io.aplomb.databases.session;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the tokens of a statement reveal about its effects on the session. The text is not parsed: a
 * word also counts inside a literal or a comment, which errs towards caution. Immutable.
 *
 * @param customSettings the names with a dot that it may set; pg_settings does not list those
 * @param rollsBack whether its first statement ends a transaction block with ROLLBACK
 * @param deallocated the name of the one prepared statement that it removes, or an empty string
 */
record SqlText(Kind kind, Set<String> customSettings, boolean rollsBack, String deallocated) {
    /** The classes of statements. */
    enum Kind {
        BEGIN,
        COMMIT,
        ROLLBACK,
        /** One statement that ends no transaction block, and itself changes no session state. */
        PLAIN,
        /** Anything whose effects on the session the server can list afterwards. */
        OTHER,
        /** A statement that may create state which the server cannot list. */
        UNTRACEABLE
    }

    static final SqlText UNKNOWN = new SqlText(Kind.OTHER, Set.of(), false, "");
    static final SqlText UNTRACEABLE = new SqlText(Kind.UNTRACEABLE, Set.of(), false, "");

    private static final Set<String> PLAIN_COMMANDS =
            Set.of(
                    "select",
                    "insert",
                    "update",
                    "delete",
                    "merge",
                    "with",
                    "values",
                    "table",
                    "show",
                    "copy",
                    "savepoint",
                    "release",
                    "lock",
                    "fetch",
                    "move",
                    "truncate",
                    "notify");
    private static final List<String> STATE_NAMES =
            List.of("set_config", "advisory_lock", "advisory_unlock", "pg_settings", "set_limit");

    /**
     * Functions that keep hidden state or run computed SQL, and escapes that can spell any name.
     */
    private static final List<String> HIDDEN_NAMES =
            List.of(
                    "setseed",
                    "dblink",
                    "origin_session",
                    "query_to_xml",
                    "ts_stat",
                    "ts_rewrite",
                    "u&\"");

    private static final Pattern HIDDEN_CALL =
            Pattern.compile(
                    "\\b(setseed|dblink|pg_replication_origin_session|query_to_xml|ts_stat\\b|ts_rewrite\\b|u&\")");
    private static final Pattern DO = Pattern.compile("(^|[;/\\r\\n])[ \\t]*+do\\b");
    private static final Pattern SELECT_INTO = Pattern.compile("(?<!insert )into\\b");
    private static final Pattern SET =
            Pattern.compile(
                    "\\b(?:re)?set\\b\\s*+(?:(?:session|local)(?:\\s++|(?=\")))?+"
                            + "([\\w$.\"\\x80-\\xff]*+)\\s*+(/\\*|--|\\.)?");
    private static final Pattern SET_CONFIG =
            Pattern.compile("set_config(?:\\s*+\\(\\s*+'([\\w.]++)'\\s*+,)?");
    private static final Pattern CUSTOM_NAME = Pattern.compile("[\\w.]{1,126}\\w");

    /** A name without quotes that the server does not truncate. */
    private static final Pattern DEALLOCATE =
            Pattern.compile("deallocate\\s++(?:prepare\\s++)?+(?!all\\b)(\\w{1,63})\\s*+;?\\s*+");

    static SqlText of(String sql) {
        String text = sql.toLowerCase(Locale.ROOT);
        Tokens tokens = new Tokens(text);
        String command = tokens.next();
        if ((containsAny(text, HIDDEN_NAMES) && HIDDEN_CALL.matcher(text).find())
                || (text.contains("execute") && DO.matcher(text).find())) {
            return UNTRACEABLE;
        }
        if (command.equals("deallocate")) {
            Matcher one = DEALLOCATE.matcher(text);
            if (one.matches()) {
                return new SqlText(Kind.PLAIN, Set.of(), false, one.group(1));
            }
        }
        boolean rollsBack =
                (command.equals("rollback") || command.equals("abort")) && beginsWithRollback(text);
        Kind kind =
                isSingle(text) && !containsAny(text, STATE_NAMES)
                        ? kind(command, tokens)
                        : Kind.OTHER;
        return kind == Kind.OTHER || command.equals("set")
                ? withSettings(kind, text, rollsBack)
                : new SqlText(kind, Set.of(), rollsBack, "");
    }

    private static boolean beginsWithRollback(String text) {
        Tokens tokens = new Tokens(text);
        tokens.next();
        String word = afterNoiseWord(tokens);
        return word.equals("and") || (word.isEmpty() && tokens.isAtEnd());
    }

    /** Returns whether the text certainly has no second statement. */
    private static boolean isSingle(String text) {
        int semicolon = text.indexOf(';');
        if (semicolon >= 0 && !text.substring(semicolon + 1).isBlank()) {
            semicolon = text.indexOf(';', endOfSimpleQuoting(text));
        }
        return semicolon < 0 || text.substring(semicolon + 1).isBlank();
    }

    /**
     * Returns an index before which every semicolon is quoted. The search ends at whatever could
     * change the meaning of a quote: a comment, a dollar sign, or a backslash before a quote.
     * Drivers such as Psycopg 2 put the values, with their semicolons, into the text.
     */
    private static int endOfSimpleQuoting(String text) {
        char quote = 0;
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (quote != 0) {
                if (text.startsWith("\\'", i)) {
                    return i;
                }
                quote = next == quote ? 0 : quote;
            } else if (next == '\'' || next == '"') {
                quote = next;
            } else if (next == ';'
                    || next == '$'
                    || text.startsWith("--", i)
                    || text.startsWith("/*", i)) {
                return i;
            }
        }
        return text.length();
    }

    private static Kind kind(String command, Tokens rest) {
        return switch (command) {
            case "" -> rest.isAtEnd() ? Kind.PLAIN : Kind.OTHER;
            case "begin", "start" -> Kind.BEGIN;
            case "commit", "end" -> ending(Kind.COMMIT, rest);
            case "rollback", "abort" -> ending(Kind.ROLLBACK, rest);
            case "set" ->
                    Set.of("local", "transaction", "constraints").contains(rest.next())
                                    && !rest.next().isEmpty()
                            ? Kind.PLAIN
                            : Kind.OTHER;
            case "select", "with" ->
                    rest.text.contains("into") && SELECT_INTO.matcher(rest.text).find()
                            ? Kind.OTHER
                            : Kind.PLAIN;
            default -> PLAIN_COMMANDS.contains(command) ? Kind.PLAIN : Kind.OTHER;
        };
    }

    private static Kind ending(Kind kind, Tokens rest) {
        String word = afterNoiseWord(rest);
        if (kind == Kind.ROLLBACK && word.equals("to")) {
            return Kind.PLAIN;
        }
        return word.isEmpty() && rest.isAtEnd() ? kind : Kind.OTHER;
    }

    private static String afterNoiseWord(Tokens rest) {
        String word = rest.next();
        return word.equals("work") || word.equals("transaction") ? rest.next() : word;
    }

    private static SqlText withSettings(Kind kind, String text, boolean rollsBack) {
        Set<String> names = new HashSet<>();
        boolean readable = true;
        for (Matcher set = SET.matcher(text); set.find(); ) {
            readable &= set.group(2) == null;
            names.add(set.group(1).replace("\"", ""));
        }
        for (Matcher call = SET_CONFIG.matcher(text); call.find(); ) {
            readable &= call.group(1) != null;
            names.add(Objects.requireNonNullElse(call.group(1), ""));
        }
        readable &= !names.contains("seed");
        names.removeIf(name -> !name.contains("."));
        return readable && names.stream().allMatch(CUSTOM_NAME.asMatchPredicate())
                ? new SqlText(kind, Set.copyOf(names), rollsBack, "")
                : UNTRACEABLE;
    }

    private static boolean containsAny(String text, List<String> tokens) {
        for (String word : tokens) {
            if (text.contains(word)) {
                return true;
            }
        }
        return false;
    }

    /** The leading keywords of a statement. They end at any other token or a nested comment. */
    private static final class Tokens {
        private final String text;
        private int position;

        Tokens(String text) {
            this.text = text;
        }

        String next() {
            skipSpace();
            int start = position;
            while (position < text.length()
                    && Character.isJavaIdentifierPart(text.charAt(position))) {
                position++;
            }
            return text.substring(start, position);
        }

        boolean isAtEnd() {
            return position == text.length() || text.charAt(position) == ';';
        }

        private void skipSpace() {
            while (position < text.length()) {
                if (" \t\r\n".indexOf(text.charAt(position)) >= 0) {
                    position++;
                } else if (text.startsWith("--", position)) {
                    while (position < text.length() && "\r\n".indexOf(text.charAt(position)) < 0) {
                        position++;
                    }
                } else if (!text.startsWith("/*", position) || !skipComment()) {
                    return;
                }
            }
        }

        private boolean skipComment() {
            int end = text.indexOf("*/", position + 2);
            if (end < 0 || text.indexOf("/*", position + 2, end + 1) >= 0) {
                return false;
            }
            position = end + 2;
            return true;
        }
    }
}
