package io.aplomb.base;

import java.util.ArrayList;
import java.util.List;

/** Splits a line into arguments as a shell does, honouring quotes and backslashes. */
public final class ShellTokenizer {
    /** The spaces of other scripts, such as U+3000, are ordinary characters for a shell. */
    private static final String BLANKS = " \t\r\n";

    private ShellTokenizer() {}

    /** Returns the arguments of a line. An unclosed quote extends to the end of the line. */
    public static List<String> of(String line) {
        List<String> tokens = new ArrayList<>();
        StringBuilder token = new StringBuilder();
        boolean inToken = false;
        char quote = 0;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (c == '\\' && i + 1 < line.length() && isEscaped(line.charAt(i + 1), quote)) {
                token.append(line.charAt(++i));
                inToken = true;
            } else if (quote != 0 && c == quote) {
                quote = 0;
            } else if (quote == 0 && (c == '"' || c == '\'')) {
                quote = c;
                inToken = true;
            } else if (quote == 0 && BLANKS.indexOf(c) >= 0) {
                if (inToken) {
                    tokens.add(token.toString());
                }
                token.setLength(0);
                inToken = false;
            } else {
                token.append(c);
                inToken = true;
            }
        }
        if (inToken) {
            tokens.add(token.toString());
        }
        return tokens;
    }

    /**
     * Returns whether a backslash quotes the next character (POSIX, Shell Command Language, 2.2).
     */
    private static boolean isEscaped(char next, char quote) {
        return quote == 0 || (quote == '"' && "$`\"\\".indexOf(next) >= 0);
    }
}
