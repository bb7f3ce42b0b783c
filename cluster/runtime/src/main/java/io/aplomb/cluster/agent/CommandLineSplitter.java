package io.aplomb.cluster.agent;

import java.util.ArrayList;
import java.util.List;

/**
 * Splitter for command lines. Whitespace separates arguments; quotes and backslashes work as in
 * sh(1). A line that uses other shell syntax is passed to a shell.
 */
final class CommandLineSplitter {

    private static final String SHELL_METACHARACTERS = "|&;<>()$`*?[]#~{}\n";

    private CommandLineSplitter() {}

    /** Returns the arguments to execute, which invoke a shell if the line needs one. */
    static List<String> of(String line) {
        if (line.chars().anyMatch(c -> SHELL_METACHARACTERS.indexOf(c) >= 0)) {
            return List.of("/bin/sh", "-c", line);
        }
        return split(line);
    }

    /** Splits a line into arguments, interpreting only quotes and backslashes. */
    static List<String> split(String line) {
        List<String> arguments = new ArrayList<>();
        StringBuilder argument = new StringBuilder();
        boolean inArgument = false;
        char quote = 0;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (quote != 0 && c == quote) {
                quote = 0;
            } else if (c == '\\' && quote != '\'' && i + 1 < line.length()) {
                argument.append(line.charAt(++i));
                inArgument = true;
            } else if (quote == 0 && (c == '\'' || c == '"')) {
                quote = c;
                inArgument = true;
            } else if (quote == 0 && Character.isWhitespace(c)) {
                if (inArgument) {
                    arguments.add(argument.toString());
                    argument.setLength(0);
                    inArgument = false;
                }
            } else {
                argument.append(c);
                inArgument = true;
            }
        }
        if (inArgument) {
            arguments.add(argument.toString());
        }
        return arguments;
    }
}
