package io.aplomb.monitoring.mon;

import io.aplomb.base.SourcePosition;
import java.util.ArrayList;
import java.util.List;

/**
 * Logical line of mon.cf: continuation lines are joined, and comments and surrounding whitespace
 * are removed.
 *
 * @param text empty for a blank line, which ends a record
 * @param pieces the source positions of its parts, in order
 */
record LogicalLine(String text, List<Piece> pieces) {

    /**
     * Part of a logical line that comes from one physical line.
     *
     * @param offset index of its first character in the logical line
     */
    record Piece(int offset, SourcePosition position) {}

    /** Returns the source position of the character at the offset. */
    SourcePosition position(int offset) {
        Piece containing = pieces.getFirst();
        for (Piece piece : pieces) {
            if (piece.offset() <= offset) {
                containing = piece;
            }
        }
        SourcePosition start = containing.position();
        return new SourcePosition(
                start.file(), start.line(), start.column() + offset - containing.offset());
    }

    /** Returns the logical lines of a file, including blank ones. */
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
            boolean continued = rest.endsWith("\\");
            pieces.add(new Piece(text.length(), new SourcePosition(file, i + 1, from + 1)));
            text.append(rest, 0, continued ? rest.length() - 1 : rest.length());
            if (!continued) {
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
