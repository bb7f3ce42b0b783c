package io.aplomb.balancer.admin;

import java.util.ArrayList;
import java.util.List;

/**
 * Divides a line of the runtime socket. A backslash makes the next character an ordinary one
 * (management guide 9.3): scripts rely on that to pass values that they do not trust.
 */
final class CommandSyntax {
    private CommandSyntax() {}

    /** The commands between semicolons, their backslashes kept. */
    static List<String> commands(String line) {
        return split(line, ";");
    }

    /** The words of one command, their backslashes resolved. */
    static List<String> words(String command) {
        return split(command, " \t\r\n").stream()
                .filter(word -> !word.isEmpty())
                .map(word -> word.replaceAll("(?s)\\\\(.)", "$1"))
                .toList();
    }

    /** The word at an index; empty where there is none. */
    static String word(List<String> words, int index) {
        return index < words.size() ? words.get(index) : "";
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
