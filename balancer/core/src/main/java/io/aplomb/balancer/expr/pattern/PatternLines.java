package io.aplomb.balancer.expr.pattern;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parser for pattern and map files (manual section 7.1 "-f" and 7.3.1 "map"). */
final class PatternLines {

    private PatternLines() {}

    static List<PatternEntry> read(List<String> lines, boolean twoColumns) {
        List<PatternEntry> entries = new ArrayList<>(lines.size());
        for (int i = 0; i < lines.size(); i++) {
            String text = lines.get(i).startsWith("#") ? "" : lines.get(i).stripLeading();
            if (!text.isEmpty()) {
                entries.add(entry(text, i + 1, twoColumns));
            }
        }
        return entries;
    }

    private static PatternEntry entry(String text, int line, boolean twoColumns) {
        if (!twoColumns) {
            return new PatternEntry(text, null, line);
        }
        String[] columns = text.strip().split("[ \t]+", 2);
        @Nullable String value = columns.length > 1 ? columns[1] : "";
        return new PatternEntry(columns[0], value, line);
    }
}
