package io.aplomb.host.text;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import java.util.ArrayList;
import java.util.List;

/** Computes the difference between two texts in the unified format of diff(1). */
public final class TextDifference {
    private static final int CONTEXT = 3;

    /** The index of the first hunk header. */
    private static final int HUNK = 2;

    private TextDifference() {}

    /** Returns the diff; empty if the texts are equal. */
    public static String of(String before, String after, String nameBefore, String nameAfter) {
        List<String> old = before.lines().toList();
        List<String> fresh = after.lines().toList();
        List<String> lines =
                UnifiedDiffUtils.generateUnifiedDiff(
                        nameBefore, nameAfter, old, DiffUtils.diff(old, fresh), CONTEXT);
        if (!lines.isEmpty() && (old.isEmpty() || fresh.isEmpty())) {
            // patch(1) expects line 0 for an empty file, but the library writes 1.
            lines = new ArrayList<>(lines);
            lines.set(HUNK, lines.get(HUNK).replace("1,0 ", "0,0 "));
        }
        return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
    }
}
