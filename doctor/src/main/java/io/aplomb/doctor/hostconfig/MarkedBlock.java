package io.aplomb.doctor.hostconfig;

import java.util.ArrayList;
import java.util.List;

/** Lines of this program in a file of somebody else's, between two lines that say so. Pure. */
final class MarkedBlock {
    private static final String BEGIN =
            "# begin of what 'aplomb system apply' has written; 'aplomb system undo' takes it back";
    private static final String END = "# end of what 'aplomb system apply' has written";

    private MarkedBlock() {}

    /**
     * The text without the block; all of it where somebody has taken away the block's last line.
     */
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

    /** The block in front of all else; none where there are no lines. */
    static String first(String text, List<String> lines) {
        return lines.isEmpty() ? without(text) : block(lines) + without(text);
    }

    /** The block behind all else; none where there are no lines. */
    static String last(String text, List<String> lines) {
        String rest = without(text);
        if (lines.isEmpty()) {
            return rest;
        }
        return (rest.isEmpty() || rest.endsWith("\n") ? rest : rest + "\n") + block(lines);
    }

    private static String block(List<String> lines) {
        return BEGIN + "\n" + String.join("\n", lines) + "\n" + END + "\n";
    }

    /** Byte for byte what it was, a missing line end at the end too. */
    private static String joined(List<String> lines, String original) {
        String text = String.join("\n", lines);
        return text.isEmpty() || !original.endsWith("\n") ? text : text + "\n";
    }
}
