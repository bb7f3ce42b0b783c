package io.aplomb.monitoring.timeline;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import io.aplomb.host.events.EventLines;
import io.aplomb.monitoring.incident.Timeline;
import io.aplomb.monitoring.incident.Timeline.Absence;
import io.aplomb.monitoring.incident.Timeline.Entry;
import io.aplomb.monitoring.incident.Timeline.Outage;
import io.aplomb.monitoring.incident.Timeline.Step;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Renders timelines as JSON. Times are fractional milliseconds since the start, and unknown values
 * are omitted. Texts are included in every language, so that the client can choose.
 */
final class TimelineJson {

    private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();
    private static final double NS_PER_US = 1_000;
    private static final double US_PER_MS = 1_000;

    // The zone is irrelevant: these texts contain no times of day.
    private static final List<TimelineMessages> LANGUAGES =
            Stream.of(false, true)
                    .map(french -> new TimelineMessages(french, ZoneOffset.UTC))
                    .toList();

    private TimelineJson() {}

    /** Returns an array of incidents, with a line terminator. */
    static String of(List<Timeline> timelines) {
        return GSON.toJson(timelines.stream().map(TimelineJson::incident).toList()) + "\n";
    }

    private static Map<String, Object> incident(Timeline timeline) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("begin", Instant.ofEpochMilli(timeline.beginMs()).toString());
        json.put("title", localized(messages -> messages.impact(timeline)));
        json.put("summary", localized(messages -> messages.summary(timeline)));
        json.put("orderly", timeline.orderly());
        json.put("goesOn", timeline.goesOn());
        timeline.outage()
                .ifPresent(outage -> outage.ms().ifPresent(ms -> json.put("outageMs", ms)));
        json.put("phases", timeline.steps().stream().map(TimelineJson::step).toList());
        json.put("outages", timeline.outages().stream().map(TimelineJson::outage).toList());
        json.put("untroubled", timeline.untroubled());
        json.put("requests", EventLines.measurements(timeline.requests()));
        json.put("lost", timeline.absences().stream().map(TimelineJson::absence).toList());
        json.put("events", timeline.entries().stream().map(TimelineJson::entry).toList());
        return json;
    }

    private static Map<String, Object> step(Step step) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("phase", EventLines.name(step.phase()));
        json.put("atMs", ms(step.atNs()));
        json.put("costMs", ms(step.costNs()));
        json.put("kind", EventLines.name(step.event().kind()));
        json.put("subject", step.event().subject());
        json.put("node", step.event().node());
        json.put("says", localized(messages -> messages.sentence(step)));
        return json;
    }

    private static Map<String, Object> outage(Outage outage) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("subject", outage.subject());
        json.put("measured", outage.measured());
        outage.ms().ifPresent(ms -> json.put("ms", ms));
        return json;
    }

    private static Map<String, Object> absence(Absence absence) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("subject", absence.event().subject());
        absence.backMs().ifPresent(ms -> json.put("backMs", ms));
        return json;
    }

    private static Map<String, Object> entry(Entry entry) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("atMs", ms(entry.atNs()));
        json.putAll(EventLines.toJson(entry.event()).asMap());
        json.put("says", localized(messages -> messages.sentence(entry.event())));
        return json;
    }

    /** Returns a text in each language: {@code {"en": ..., "fr": ...}}. */
    private static Map<String, Object> localized(Function<TimelineMessages, Object> text) {
        Map<String, Object> json = new LinkedHashMap<>();
        LANGUAGES.forEach(messages -> json.put(messages.language(), text.apply(messages)));
        return json;
    }

    private static double ms(long ns) {
        return Math.round(ns / NS_PER_US) / US_PER_MS;
    }
}
