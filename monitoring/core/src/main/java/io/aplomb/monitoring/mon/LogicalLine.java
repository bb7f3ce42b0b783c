package io.aplomb.monitoring.mon;

import io.aplomb.base.SourcePosition;
import java.util.ArrayList;
import java.util.List;

/**
 * A line as Mon sees it: lines that end with a backslash go on with the next one, comments are
 * gone, and so is the space at both ends.
 *
 * @param text empty for a line that ends a record
 * @param pieces where its characters came from, in order
 */
record LogicalLine(String text, List<Piece> pieces) {

    /**
     * A part of it that stood on one line of the file.
     *
     * @param offset of its first character in the logical line
     */
    record Piece(int offset, SourcePosition position) {}

    /** Where a character of it stands in the file. */
    SourcePosition position(int offset) {
        Piece home = pieces.getFirst();
        for (Piece piece : pieces) {
            if (piece.offset() <= offset) {
                home = piece;
            }
        }
        SourcePosition start = home.position();
        return new SourcePosition(
                start.file(), start.line(), start.column() + offset - home.offset());
    }

    /** All lines of a file that say something, and the blank ones. */
    static List<LogicalLine> of(String file, List<String> lines) {
        List<LogicalLine> all = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        List<Piece> pieces = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            int from = firstVisible(line);
            if (from < line.length() && line.charAt(from) == '#') {
                continue;
            }
            String rest = line.substring(from).stripTrailing();
            boolean goesOn = rest.endsWith("\\");
            pieces.add(new Piece(text.length(), new SourcePosition(file, i + 1, from + 1)));
            text.append(rest, 0, goesOn ? rest.length() - 1 : rest.length());
            if (!goesOn) {
                all.add(new LogicalLine(text.toString(), List.copyOf(pieces)));
                text.setLength(0);
                pieces.clear();
            }
        }
        if (!pieces.isEmpty()) {
            all.add(new LogicalLine(text.toString(), List.copyOf(pieces)));
        }
        return all;
    }

    private static int firstVisible(String line) {
        int at = 0;
        while (at < line.length() && Character.isWhitespace(line.charAt(at))) {
            at++;
        }
        return at;
    }
}
