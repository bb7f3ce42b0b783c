package io.aplomb.monitoring.timeline;

import static io.aplomb.base.time.TimeUnits.NS_PER_MS;

import io.aplomb.api.event.Event;
import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.Measurement;
import io.aplomb.api.event.Phase;
import io.aplomb.base.text.Messages;
import io.aplomb.base.text.PartNames;
import io.aplomb.monitoring.incident.Timeline;
import io.aplomb.monitoring.incident.Timeline.Absence;
import io.aplomb.monitoring.incident.Timeline.Outage;
import io.aplomb.monitoring.incident.Timeline.Step;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The localized texts for timelines in one language. */
final class TimelineMessages {

    /** The possible outcomes of affected requests, worst first. */
    private static final List<Measurement> REQUEST_OUTCOMES =
            List.of(
                    Measurement.FAILED,
                    Measurement.SESSIONS_CLOSED,
                    Measurement.SESSIONS_MOVED,
                    Measurement.RETRIED,
                    Measurement.REDISPATCHED,
                    Measurement.HELD);

    private static final long TENTHS_BELOW_MS = 10;
    private static final long SECONDS_FROM_MS = 10_000;
    private static final long MINUTES_FROM_MS = 120_000;
    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT);

    private final Messages messages;
    private final ZoneId zone;

    TimelineMessages(boolean french, ZoneId zone) {
        this.messages = Messages.of(TimelineMessages.class, french);
        this.zone = zone;
    }

    String language() {
        return messages.locale().getLanguage();
    }

    /** Formats the message with the given key. The first value names its subject. */
    String format(String name, Object... values) {
        String subject = values.length == 0 ? "" : String.valueOf(values[0]);
        return String.format(
                messages.locale(), PartNames.adapt(messages.get(name), "%1$s", subject), values);
    }

    String phase(Phase phase) {
        return format("phase." + phase);
    }

    /** Describes an event in one sentence, followed by its details. */
    String sentence(Event event) {
        long ms =
                Math.max(
                        event.measurement(Measurement.SILENT_MS),
                        event.measurement(Measurement.OUTAGE_MS));
        String sentence =
                format(
                        event.kind().name(),
                        event.subject(),
                        event.node(),
                        duration(ms * NS_PER_MS),
                        messages.find("operation." + event.text()).orElse(event.text()));
        String details =
                switch (event.kind()) {
                    case REQUESTS_LOST, REQUESTS_SAVED -> requestOutcomes(event.measurements());
                    // The text is already part of the sentence.
                    case OPERATION_BEGUN, OPERATION_DONE -> "";
                    default -> event.text();
                };
        return details.isEmpty() ? sentence : sentence + " (" + details + ")";
    }

    /** Describes the request counts, as in "3 failed, 12 retried"; empty if there are none. */
    private String requestOutcomes(Map<Measurement, Long> counts) {
        return REQUEST_OUTCOMES.stream()
                .filter(outcome -> counts.getOrDefault(outcome, 0L) > 0)
                .map(outcome -> format("requests." + outcome, counts.getOrDefault(outcome, 0L)))
                .collect(Collectors.joining(", "));
    }

    /**
     * Describes the event that marks a phase. For a silent peer the cause is unknown, so its last
     * message is described instead.
     */
    String sentence(Step step) {
        Event event = step.event();
        return step.phase() == Phase.CAUSE && event.measurement(Measurement.SILENT_MS) > 0
                ? format("lastWord." + event.kind(), event.subject())
                : sentence(event);
    }

    /** Returns the title: the kind of incident, its time and its impact. */
    String title(Timeline timeline) {
        return "%s, %s: %s"
                .formatted(
                        format(timeline.orderly() ? "title.orderly" : "title.trouble"),
                        clock(timeline.beginMs()),
                        impact(timeline));
    }

    /** Summarizes the outage. */
    String impact(Timeline timeline) {
        Optional<Outage> outage = timeline.outage();
        if (timeline.goesOn()) {
            return format("outage.goesOn");
        }
        if (timeline.hadNoClientImpact()) {
            return format("outage.nothing");
        }
        if (outage.isEmpty() || outage.get().ms().isEmpty()) {
            return format("outage.unmeasured");
        }
        String duration = duration(outage.get().ms().getAsLong() * NS_PER_MS);
        // Other instances may have served the clients meanwhile.
        if (outage.get().kind() == EventKind.RESOURCE_FAILED) {
            return format("outage.resource", outage.get().subject(), duration);
        }
        String summaryText = format("outage.short", duration);
        return outage.get().measured() ? summaryText : format("outage.estimated", summaryText);
    }

    /** Describes the impact on clients, requests and machines, one sentence each. */
    List<String> summary(Timeline timeline) {
        List<String> lines = new ArrayList<>();
        Map<List<Object>, List<Outage>> bySubject =
                timeline.outages().stream()
                        .collect(
                                Collectors.groupingBy(
                                        each -> List.of(each.kind(), each.subject()),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        bySubject.values().forEach(outages -> lines.add(outages(outages)));
        timeline.untroubled().forEach(probed -> lines.add(format("outage.none", probed)));
        if (timeline.outages().stream().noneMatch(Outage::measured)
                && timeline.untroubled().isEmpty()) {
            lines.add(format("outage.unknown"));
        }
        String requests = requestOutcomes(timeline.requests());
        if (!requests.isEmpty()) {
            lines.add(format("requests", requests));
        }
        timeline.absences().forEach(absence -> lines.add(absence(absence)));
        return lines;
    }

    /** Describes the longest outage and the total of the others. */
    private String outages(List<Outage> sameSubject) {
        long othersMs = sameSubject.stream().skip(1).mapToLong(each -> each.ms().orElse(0)).sum();
        String longest = outage(sameSubject.getFirst());
        return sameSubject.size() == 1
                ? longest
                : longest
                        + " "
                        + format(
                                "outage.more",
                                sameSubject.size() - 1,
                                duration(othersMs * NS_PER_MS));
    }

    private String outage(Outage outage) {
        return outage.ms().isEmpty()
                ? format("outage.open." + outage.kind(), outage.subject())
                : format(
                        "outage." + outage.kind(),
                        outage.subject(),
                        duration(outage.ms().getAsLong() * NS_PER_MS));
    }

    private String absence(Absence absence) {
        Event event = absence.event();
        String lost =
                event.kind() == EventKind.SERVER_DOWN
                        ? event.subject() + " (" + event.node() + ")"
                        : event.subject();
        return absence.backMs().isEmpty()
                ? format("absence.missing", lost)
                : format("absence.back", lost, duration(absence.backMs().getAsLong() * NS_PER_MS));
    }

    /** Formats a time relative to the start of an incident. */
    String offset(long ns) {
        return (ns < 0 ? "-" : "+") + duration(Math.abs(ns));
    }

    String clock(long wallMs) {
        return CLOCK.format(Instant.ofEpochMilli(wallMs).atZone(zone));
    }

    /** Formats a duration with suitable precision: 0.4 ms, 312 ms, 12.3 s, 5 min 12 s. */
    String duration(long ns) {
        double ms = (double) ns / NS_PER_MS;
        if (ns == 0) {
            return "0 ms";
        }
        if (ms < TENTHS_BELOW_MS) {
            return String.format(messages.locale(), "%.1f ms", ms);
        }
        if (ms < SECONDS_FROM_MS) {
            return String.format(messages.locale(), "%.0f ms", ms);
        }
        if (ms < MINUTES_FROM_MS) {
            return String.format(messages.locale(), "%.1f s", ms / 1000);
        }
        long seconds = Math.round(ms / 1000);
        return "%d min %d s".formatted(seconds / 60, seconds % 60);
    }
}
