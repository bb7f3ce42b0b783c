package io.aplomb.app;

import io.aplomb.base.ShellTokenizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A command that a message or a document advises.
 *
 * @param arguments the arguments of {@code aplomb}
 * @param whole whether it is a line to copy, which must have all its operands, and not a mention
 */
record Advice(List<String> arguments, boolean whole) {
    /** The text in place of a value that a message computes. It is also a valid number. */
    private static final String VALUE = "1";

    private static final Pattern START =
            Pattern.compile("(?<![\\w/.$=:-])(?:\\./)?aplomb (?=[a-z-])");

    /** The end of a command in a shell, and in a quotation. */
    private static final Pattern END = Pattern.compile("`| #| [|&]|;| ?\\d?>| <|[)]([ ,:.\"]|$)");

    /** The punctuation and the English and French words that end a command within a sentence. */
    private static final Pattern END_IN_PROSE =
            Pattern.compile(
                    "[,:.]( |$)|  | [(]| (and|or|to|in|on(?! *$| --)|at|for|if|with|there|here|first|again|instead|then|is|has|does|can|shows|says|lists|runs|against|est|affiche|et|ou|puis|pour|sur)( |$)");

    private static final Pattern JAVA_TOKEN =
            Pattern.compile(
                    "//[^\n]*+|/\\*.*?\\*/|'(?:[^'\\\\]|\\\\.)++'|\"\"\"(.*?)\"\"\"|\"((?:[^\"\\\\]++|\\\\.)*+)\"(\\s*+\\+\\s*+)?",
                    Pattern.DOTALL);

    private static final Pattern FORMAT = Pattern.compile("%(\\d\\$)?[sd]|\\{\\d+}");

    /** The text before a line to copy: nothing, or a prompt. */
    private static final Pattern PROMPT = Pattern.compile(" *([\\w-]*[#$] )?(sudo )?");

    /** Returns the commands in the string literals of a Java file. */
    static List<Advice> inJava(String source) {
        List<Advice> all = new ArrayList<>();
        StringBuilder message = new StringBuilder();
        Matcher token = JAVA_TOKEN.matcher(source);
        while (token.find()) {
            String literal = token.group(1) != null ? token.group(1) : token.group(2);
            if (literal == null) {
                continue;
            }
            message.append(literal);
            boolean concatenated = token.group(3) != null;
            if (!concatenated || !source.startsWith("\"", token.end())) {
                all.addAll(
                        inMessages(
                                message
                                        + (concatenated && literal.matches("(?s).*[ =]")
                                                ? VALUE
                                                : "")));
                message.setLength(0);
            }
        }
        return all;
    }

    /** Returns the commands in messages, which may have placeholders and escaped line breaks. */
    static List<Advice> inMessages(String text) {
        List<Advice> all = new ArrayList<>();
        if (text.contains("aplomb ")) {
            FORMAT.matcher(text.replaceAll("\\\\\n *", ""))
                    .replaceAll(VALUE)
                    .replaceAll("\\\\n|%n", "\n")
                    .replace("\\\"", "\"")
                    .replace("''", "'")
                    .lines()
                    .forEach(line -> inLine(line, /* code= */ false, all));
        }
        return all;
    }

    /** Returns the commands in the code blocks and the code spans of a Markdown page. */
    static List<Advice> inMarkdown(String page) {
        List<Advice> all = new ArrayList<>();
        String[] parts = page.split("(?m)^ *```.*$", -1);
        for (int i = 0; i < parts.length; i++) {
            if (i % 2 == 1) {
                parts[i].replaceAll("\\\\\n *", "")
                        .lines()
                        .forEach(line -> inLine(line, /* code= */ true, all));
                continue;
            }
            Matcher span = Pattern.compile("`[^`]+`").matcher(parts[i]);
            while (span.find()) {
                inLine(span.group().replaceAll("\\s+", " "), /* code= */ false, all);
            }
        }
        return all;
    }

    private static void inLine(String line, boolean code, List<Advice> all) {
        Matcher start = START.matcher(line);
        while (start.find()) {
            String before = line.substring(0, start.start());
            String text = END.split(line.substring(start.end()), 2)[0];
            boolean whole = code && PROMPT.matcher(before).matches();
            if (before.endsWith("'") || before.endsWith("\"")) {
                text = text.split(before.substring(before.length() - 1), 2)[0];
            } else if (!whole && !before.endsWith("`")) {
                text = END_IN_PROSE.split(text, 2)[0];
            }
            List<String> arguments = arguments(text);
            // The word is also the name of an account, a package and a service.
            boolean introduced = whole || before.matches(".*([`']|: |run )");
            if (!arguments.isEmpty()
                    && !arguments.getFirst().endsWith(":")
                    && (introduced || AdviceParser.NAMES.contains(arguments.getFirst()))) {
                // A message that fills in a value offers a line to copy too.
                boolean complete = whole || (before.endsWith(": ") && arguments.contains(VALUE));
                all.add(new Advice(arguments, complete && !text.contains("...")));
            }
        }
    }

    /** Takes the optional parts of a synopsis, and the first of alternatives. */
    private static List<String> arguments(String text) {
        List<String> arguments = new ArrayList<>();
        for (String token : ShellTokenizer.of(text.replaceAll("\\$\\(.*", VALUE))) {
            String plain = token.replaceAll("[\\[\\]]|\\.\\.\\.|…|\\|.*", "");
            if (Set.of("COMMAND", "SUBCOMMAND", "OPTION", "options").contains(plain)
                    && !arguments.contains("--")) {
                break;
            } else if (arguments.size() == 1 && plain.equals(VALUE)) {
                break; // It may be a subcommand.
            } else if (plain.equals(VALUE) && arguments.getLast().matches("--.*=.*")) {
                break; // It stands for further options.
            } else if (!plain.isEmpty()) {
                arguments.add(plain);
            }
        }
        return arguments;
    }
}
