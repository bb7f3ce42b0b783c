package io.aplomb.doctor.hostconfig;

import java.util.ArrayList;
import java.util.List;

/**
 * Maintains a block of Aplomb's lines, between two marker lines, in a file that belongs to
 * something else.
 */
final class MarkedBlock {
    private static final String BEGIN =
            "# begin of what 'aplomb system apply' has written; 'aplomb system undo' takes it back";
    private static final String END = "# end of what 'aplomb system apply' has written";

    private MarkedBlock() {}

    /** Returns the text without the block. The text is unchanged if the end marker is missing. */
    static String without(String text) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        int begin = lines.indexOf(BEGIN);
        int end = lines.indexOf(END);
        if (begin < 0 || end < begin) {
            return text;
        }
        lines.subList(begin, end + 1).clear();
        return joined(lines, text);
    }

    /** Returns the text with the block at the start, or without a block if there are no lines. */
    static String prepend(String text, List<String> lines) {
        return lines.isEmpty() ? without(text) : block(lines) + without(text);
    }

    /** Returns the text with the block at the end, or without a block if there are no lines. */
    static String append(String text, List<String> lines) {
        String rest = without(text);
        if (lines.isEmpty()) {
            return rest;
        }
        return (rest.isEmpty() || rest.endsWith("\n") ? rest : rest + "\n") + block(lines);
    }

    private static String block(List<String> lines) {
        return BEGIN + "\n" + String.join("\n", lines) + "\n" + END + "\n";
    }

    /** Joins lines, preserving whether the original ended with a line terminator. */
    private static String joined(List<String> lines, String original) {
        String text = String.join("\n", lines);
        return text.isEmpty() || !original.endsWith("\n") ? text : text + "\n";
    }
}
