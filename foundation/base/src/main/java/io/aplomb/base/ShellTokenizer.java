package io.aplomb.base;

import java.util.ArrayList;
import java.util.List;

/** Splits a line into arguments as a shell does, honouring quotes and backslashes. */
public final class ShellTokenizer {
    private ShellTokenizer() {}

    /** Returns the arguments of a line. An unclosed quote extends to the end of the line. */
    public static List<String> of(String line) {
        List<String> tokens = new ArrayList<>();
        StringBuilder token = new StringBuilder();
        boolean inToken = false;
        char quote = 0;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            boolean escapes = c == '\\' && quote != '\'' && i + 1 < line.length();
            if (escapes) {
                token.append(line.charAt(++i));
                inToken = true;
            } else if (quote != 0 && c == quote) {
                quote = 0;
            } else if (quote == 0 && (c == '"' || c == '\'')) {
                quote = c;
                inToken = true;
            } else if (quote == 0 && Character.isWhitespace(c)) {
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
}
