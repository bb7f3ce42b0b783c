package io.aplomb.host.text;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import java.util.ArrayList;
import java.util.List;

/** What differs between two texts, in the unified form of diff(1). Pure. */
public final class TextDifference {
    private static final int CONTEXT = 3;

    /** Where the first head of a hunk stands. */
    private static final int HUNK = 2;

    private TextDifference() {}

    /** Empty where the texts are the same. */
    public static String of(String before, String after, String nameBefore, String nameAfter) {
        List<String> old = before.lines().toList();
        List<String> fresh = after.lines().toList();
        List<String> lines =
                UnifiedDiffUtils.generateUnifiedDiff(
                        nameBefore, nameAfter, old, DiffUtils.diff(old, fresh), CONTEXT);
        if (!lines.isEmpty() && (old.isEmpty() || fresh.isEmpty())) {
            // patch(1) wants line 0 where there is none; the library says 1.
            lines = new ArrayList<>(lines);
            lines.set(HUNK, lines.get(HUNK).replace("1,0 ", "0,0 "));
        }
        return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
    }
}
