package io.aplomb.monitoring.timeline;

import io.aplomb.host.events.EventHistory;
import io.aplomb.monitoring.incident.Timeline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/** The timeline for other parts of the program: what a demo shows at its end. */
public final class Timelines {

    private Timelines() {}

    /**
     * The incident that clients were without good answers for the longest in, in words; where
     * nothing is known of any, that.
     *
     * @param places folders and files to which processes have written their events
     * @param sinceMs those that began before do not count; in milliseconds since 1970
     * @throws IOException where one of them cannot be read
     */
    public static String gravest(List<Path> places, long sinceMs, boolean french)
            throws IOException {
        List<Timeline> all = Timeline.of(EventHistory.read(places));
        TimelineWords words = new TimelineWords(french, ZoneId.systemDefault());
        return all.stream()
                .filter(each -> each.beginMs() >= sinceMs)
                .max(Comparator.comparingLong(Timelines::outageMs))
                .map(gravest -> TimelineText.of(gravest, words, false))
                .orElseGet(() -> words.say("nothing") + "\n");
    }

    /**
     * Incidents as {@code aplomb timeline --json} tells them, the newest first.
     *
     * @param lines events that processes have written, one a line
     * @param sinceMs those that began before are left out; in milliseconds since 1970
     */
    public static String json(String lines, long sinceMs) {
        return TimelineJson.of(
                Timeline.of(EventHistory.parse(lines)).reversed().stream()
                        .filter(each -> each.beginMs() >= sinceMs)
                        .toList());
    }

    private static long outageMs(Timeline timeline) {
        if (timeline.costNothing()) {
            return 0;
        }
        return timeline.outage().map(Timeline.Outage::ms).orElse(OptionalLong.empty()).orElse(0);
    }
}
