package io.aplomb.cluster.cib;

import io.aplomb.base.SourcePosition;
import java.util.Arrays;
import javax.xml.stream.Location;

/** Index of the line starts in a text, for converting between offsets and positions. */
final class LineIndex {

    private final int[] starts;
    private final int lengthChars;

    LineIndex(String text) {
        int[] found = new int[64];
        int count = 1;
        for (int at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) {
            if (count == found.length) {
                found = Arrays.copyOf(found, 2 * count);
            }
            found[count++] = at + 1;
        }
        starts = Arrays.copyOf(found, count);
        lengthChars = text.length();
    }

    /** Returns the line and column of a character offset. */
    SourcePosition position(String file, int offset) {
        int found = Arrays.binarySearch(starts, offset);
        int line = found >= 0 ? found : -found - 2;
        return new SourcePosition(file, line + 1, offset - starts[line] + 1);
    }

    /** Returns the offset of a 1-based location, clamped to the text. */
    int offset(Location location) {
        int line = Math.clamp(location.getLineNumber() - 1, 0, starts.length - 1);
        int column = Math.max(0, location.getColumnNumber() - 1);
        return Math.min(starts[line] + column, lengthChars);
    }
}
