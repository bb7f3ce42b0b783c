package io.aplomb.monitoring.timeline;

import io.aplomb.host.events.EventHistory;
import io.aplomb.monitoring.incident.Timeline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/** Timeline output for other commands, such as the demo and the console. */
public final class Timelines {

    private Timelines() {}

    /**
     * Returns the text of the incident with the longest outage, or a notice that there is none.
     *
     * @param paths the event files and directories
     * @param sinceMs the earliest start to include, in epoch milliseconds
     * @throws IOException if a file cannot be read
     */
    public static String worstIncident(List<Path> paths, long sinceMs, boolean french)
            throws IOException {
        List<Timeline> all = Timeline.of(EventHistory.read(paths));
        TimelineMessages messages = new TimelineMessages(french, ZoneId.systemDefault());
        return all.stream()
                .filter(each -> each.beginMs() >= sinceMs)
                .max(Comparator.comparingLong(Timelines::outageMs))
                .map(worstIncident -> TimelineText.of(worstIncident, messages, false))
                .orElseGet(() -> messages.format("nothing") + "\n");
    }

    /**
     * Returns incidents in the format of {@code aplomb timeline --json}, newest first.
     *
     * @param lines recorded events, one per line
     * @param sinceMs the earliest start to include, in epoch milliseconds
     */
    public static String json(String lines, long sinceMs) {
        return TimelineJson.of(
                Timeline.of(EventHistory.parse(lines)).reversed().stream()
                        .filter(each -> each.beginMs() >= sinceMs)
                        .toList());
    }

    private static long outageMs(Timeline timeline) {
        if (timeline.hadNoClientImpact()) {
            return 0;
        }
        return timeline.outage().map(Timeline.Outage::ms).orElse(OptionalLong.empty()).orElse(0);
    }
}
