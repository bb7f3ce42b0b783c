package io.aplomb.monitoring.timeline;

import io.aplomb.monitoring.incident.Timeline;
import io.aplomb.monitoring.incident.Timeline.Entry;
import io.aplomb.monitoring.incident.Timeline.Step;
import java.util.ArrayList;
import java.util.List;

/** Renders a timeline as plain text. */
final class TimelineText {

    private TimelineText() {}

    /**
     * Returns the text, with a line terminator.
     *
     * @param events whether to list all events in addition to the phases
     */
    static String of(Timeline timeline, TimelineMessages messages, boolean events) {
        StringBuilder text = new StringBuilder(messages.title(timeline)).append("\n\n");
        List<List<String>> rows = new ArrayList<>();
        for (Step step : timeline.steps()) {
            rows.add(
                    List.of(
                            messages.offset(step.atNs()),
                            messages.phase(step.phase()),
                            step.costNs() == 0 ? "" : messages.duration(step.costNs()),
                            messages.sentence(step)));
        }
        table(text, rows);
        text.append('\n');
        messages.summary(timeline).forEach(line -> text.append("  ").append(line).append('\n'));
        if (events) {
            text.append("\n  ").append(messages.format("events")).append("\n");
            List<List<String>> all = new ArrayList<>();
            for (Entry entry : timeline.entries()) {
                all.add(
                        List.of(
                                messages.offset(entry.atNs()),
                                entry.event().node(),
                                entry.event().component(),
                                messages.sentence(entry.event())));
            }
            table(text, all);
        }
        return text.toString();
    }

    /** Appends a table whose first column is right-aligned and whose last column is not padded. */
    private static void table(StringBuilder text, List<List<String>> rows) {
        if (rows.isEmpty()) {
            return;
        }
        int columns = rows.getFirst().size();
        int[] widths = new int[columns];
        for (List<String> row : rows) {
            for (int i = 0; i < columns; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        for (List<String> row : rows) {
            text.append("  ");
            for (int i = 0; i < columns; i++) {
                String blanks = " ".repeat(widths[i] - row.get(i).length());
                boolean last = i == columns - 1;
                text.append(i == 0 ? blanks : "")
                        .append(row.get(i))
                        .append(i == 0 || last ? "" : blanks)
                        .append(last ? "\n" : "  ");
            }
        }
    }
}
