package io.aplomb.cluster.agent;

import io.aplomb.base.ShellTokenizer;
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
        return ShellTokenizer.of(line);
    }
}
