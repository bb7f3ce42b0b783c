package io.aplomb.balancer.admin;

import java.util.ArrayList;
import java.util.List;

/**
 * Tokenizer for runtime API command lines. A backslash escapes the next character (management guide
 * 9.3); scripts rely on this to pass untrusted values.
 */
final class CommandSyntax {
    private CommandSyntax() {}

    /** Splits a line at semicolons, preserving backslashes. */
    static List<String> commands(String line) {
        return split(line, ";");
    }

    /** Splits one command into tokens and resolves backslash escapes. */
    static List<String> tokens(String command) {
        return split(command, " \t\r\n").stream()
                .filter(token -> !token.isEmpty())
                .map(token -> token.replaceAll("(?s)\\\\(.)", "$1"))
                .toList();
    }

    /** Returns the token at the index, or an empty string if there is none. */
    static String token(List<String> tokens, int index) {
        return index < tokens.size() ? tokens.get(index) : "";
    }

    private static List<String> split(String text, String separators) {
        List<String> parts = new ArrayList<>();
        int start = 0;
        for (int i = 0; i < text.length(); i += text.charAt(i) == '\\' ? 2 : 1) {
            if (separators.indexOf(text.charAt(i)) >= 0) {
                parts.add(text.substring(start, i));
                start = i + 1;
            }
        }
        parts.add(text.substring(start));
        return parts;
    }
}
