package io.aplomb.cache.varnishd;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The syntax of a management command: tokens, quoted tokens with escapes, and here documents; see
 * varnish-cli(7).
 */
final class CommandReader {
    private static final Pattern TOKEN =
            Pattern.compile("\\G\\s*+(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|([^\\s\"]\\S*+))");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(x[0-9a-fA-F]{2}|[0-7]{1,3}|.)");

    /** Bounds a command, which may contain a whole program. */
    static final int MAX_COMMAND_BYTES = 16 << 20;

    private CommandReader() {}

    /**
     * Reads one command. Returns null at the end of the input.
     *
     * @param limitBytes the largest size of the command, including a here document
     * @throws IOException also if the command is larger
     */
    static @Nullable List<String> read(InputStream in, int limitBytes)
            throws IOException, CommandException {
        String line = line(in, limitBytes);
        if (line == null) {
            return null;
        }
        List<String> tokens = line.stripLeading().startsWith("#") ? List.of() : split(line);
        if (tokens.size() < 3 || !tokens.get(tokens.size() - 2).equals("<<")) {
            return tokens;
        }
        String terminator = tokens.removeLast();
        StringBuilder document = new StringBuilder();
        for (String next = line(in, limitBytes);
                !terminator.equals(next);
                next = line(in, limitBytes - document.length())) {
            if (next == null) {
                throw new CommandException(
                        CommandException.SYNTAX,
                        "The here document does not end with " + terminator);
            }
            document.append(next).append('\n');
        }
        tokens.set(tokens.size() - 1, document.toString());
        return tokens;
    }

    private static List<String> split(String line) throws CommandException {
        List<String> tokens = new ArrayList<>();
        Matcher token = TOKEN.matcher(line);
        int end = 0;
        while (token.find()) {
            String text = token.group(1) != null ? token.group(1) : token.group(2);
            tokens.add(
                    ESCAPE.matcher(text)
                            .replaceAll(
                                    escape -> Matcher.quoteReplacement(unescape(escape.group(1)))));
            end = token.end();
        }
        if (!line.substring(end).isBlank()) {
            throw new CommandException(CommandException.SYNTAX, "Syntax Error: Missing '\"'");
        }
        return tokens;
    }

    /** An unknown escape keeps its backslash, which is what a regular expression in a ban needs. */
    private static String unescape(String escape) {
        char first = escape.charAt(0);
        if ((first == 'x' && escape.length() == 3) || (first >= '0' && first <= '7')) {
            return Character.toString(
                    first == 'x'
                            ? Integer.parseInt(escape.substring(1), 16)
                            : Integer.parseInt(escape, 8) & 0xFF);
        }
        int known = "nrtv\"\\".indexOf(first);
        return known < 0 ? "\\" + escape : String.valueOf("\n\r\t\013\"\\".charAt(known));
    }

    private static @Nullable String line(InputStream in, int limitBytes) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) {
                return line.isEmpty() ? null : line.toString();
            }
            if (line.length() >= limitBytes) {
                throw new IOException("the command is too long");
            }
            line.append((char) c);
        }
        if (limitBytes < 0) {
            throw new IOException("the command is too long");
        }
        return line.toString().replaceFirst("\r$", "");
    }
}
