package io.aplomb.cluster.agent;

import java.util.ArrayList;
import java.util.List;

/** Splitter for command lines. Whitespace separates arguments; quotes and backslashes work as in sh(1). A line that uses other shell syntax is passed to a shell. */
final class CommandWords {

    private static final String NEEDS_SHELL = "|&;<>()$`*?[]#~{}\n";

    private CommandWords() {}

    /** Returns the arguments to execute, which invoke a shell if the line needs one. */
    static List<String> of(String line) {
        if (line.chars().anyMatch(c -> NEEDS_SHELL.indexOf(c) >= 0)) {
            return List.of("/bin/sh", "-c", line);
        }
        return split(line);
    }

    /** Splits a line into arguments, interpreting only quotes and backslashes. */
    static List<String> split(String line) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean begun = false;
        char quote = 0;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (quote != 0 && c == quote) {
                quote = 0;
            } else if (c == '\\' && quote != '\'' && i + 1 < line.length()) {
                word.append(line.charAt(++i));
                begun = true;
            } else if (quote == 0 && (c == '\'' || c == '"')) {
                quote = c;
                begun = true;
            } else if (quote == 0 && Character.isWhitespace(c)) {
                if (begun) {
                    words.add(word.toString());
                    word.setLength(0);
                    begun = false;
                }
            } else {
                word.append(c);
                begun = true;
            }
        }
        if (begun) {
            words.add(word.toString());
        }
        return words;
    }
}
