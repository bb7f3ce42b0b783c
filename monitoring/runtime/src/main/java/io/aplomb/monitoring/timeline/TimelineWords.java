package io.aplomb.monitoring.timeline;

import io.aplomb.api.event.Event;
import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.Figure;
import io.aplomb.api.event.Phase;
import io.aplomb.monitoring.incident.Timeline;
import io.aplomb.monitoring.incident.Timeline.Absence;
import io.aplomb.monitoring.incident.Timeline.Outage;
import io.aplomb.monitoring.incident.Timeline.Step;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;

/** The localized texts for timelines in one language. */
final class TimelineWords {

    private static final long NS_PER_MS = 1_000_000;

    /** The possible outcomes of affected requests, worst first. */
    private static final List<Figure> FATES =
            List.of(Figure.FAILED, Figure.RETRIED, Figure.REDISPATCHED, Figure.HELD);

    private static final long TENTHS_BELOW_MS = 10;
    private static final long SECONDS_FROM_MS = 10_000;
    private static final long MINUTES_FROM_MS = 120_000;
    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT);

    private final Locale locale;
    private final ZoneId zone;
    private final Properties words = new Properties();

    TimelineWords(boolean french, ZoneId zone) {
        this.locale = french ? Locale.FRENCH : Locale.ENGLISH;
        this.zone = zone;
        String file = locale.getLanguage() + ".properties";
        try (Reader reader =
                new InputStreamReader(
                        Objects.requireNonNull(TimelineWords.class.getResourceAsStream(file), file),
                        StandardCharsets.UTF_8)) {
            words.load(reader);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    String language() {
        return locale.getLanguage();
    }

    /** Formats the message with the given key. */
    String say(String name, Object... values) {
        String template = Objects.requireNonNull(words.getProperty(name), name);
        return values.length == 0 ? template : String.format(locale, template, values);
    }

    String phase(Phase phase) {
        return say("phase." + phase);
    }

    /** Describes an event in one sentence, followed by its details. */
    String sentence(Event event) {
        long ms = Math.max(event.figure(Figure.SILENT_MS), event.figure(Figure.OUTAGE_MS));
        String sentence =
                say(
                        event.kind().name(),
                        event.subject(),
                        event.node(),
                        duration(ms * NS_PER_MS),
                        event.text());
        String more =
                switch (event.kind()) {
                    case REQUESTS_LOST, REQUESTS_SAVED -> fates(event.figures());
                    // The text is already part of the sentence.
                    case OPERATION_BEGUN, OPERATION_DONE -> "";
                    default -> event.text();
                };
        return more.isEmpty() ? sentence : sentence + " (" + more + ")";
    }

    /** Describes the request counts, as in "3 failed, 12 retried"; empty if there are none. */
    private String fates(Map<Figure, Long> figures) {
        return FATES.stream()
                .filter(fate -> figures.getOrDefault(fate, 0L) > 0)
                .map(fate -> say("requests." + fate, figures.getOrDefault(fate, 0L)))
                .collect(Collectors.joining(", "));
    }

    /** Describes the event that marks a phase. For a silent peer the cause is unknown, so its last message is described instead. */
    String sentence(Step step) {
        Event event = step.event();
        return step.phase() == Phase.CAUSE && event.figure(Figure.SILENT_MS) > 0
                ? say("lastWord." + event.kind(), event.subject())
                : sentence(event);
    }

    /** Returns the title: the kind of incident, its time and its impact. */
    String title(Timeline of) {
        return "%s, %s: %s"
                .formatted(
                        say(of.orderly() ? "title.orderly" : "title.trouble"),
                        clock(of.beginMs()),
                        cost(of));
    }

    /** Summarizes the outage. */
    String cost(Timeline of) {
        Optional<Outage> outage = of.outage();
        if (of.goesOn()) {
            return say("outage.goesOn");
        }
        if (of.costNothing()) {
            return say("outage.nothing");
        }
        if (outage.isEmpty() || outage.get().ms().isEmpty()) {
            return say("outage.unmeasured");
        }
        String duration = duration(outage.get().ms().getAsLong() * NS_PER_MS);
        String told = say("outage.short", duration);
        return outage.get().measured() ? told : say("outage.estimated", told);
    }

    /** Describes the impact on clients, requests and machines, one sentence each. */
    List<String> summary(Timeline of) {
        List<String> lines = new ArrayList<>();
        Map<List<Object>, List<Outage>> byVictim =
                of.outages().stream()
                        .collect(
                                Collectors.groupingBy(
                                        each -> List.of(each.kind(), each.subject()),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        byVictim.values().forEach(outages -> lines.add(outages(outages)));
        of.untroubled().forEach(probed -> lines.add(say("outage.none", probed)));
        if (of.outages().stream().noneMatch(Outage::measured) && of.untroubled().isEmpty()) {
            lines.add(say("outage.unknown"));
        }
        String requests = fates(of.requests());
        if (!requests.isEmpty()) {
            lines.add(say("requests", requests));
        }
        of.absences().forEach(absence -> lines.add(absence(absence)));
        return lines;
    }

    /** Describes the longest outage and the total of the others. */
    private String outages(List<Outage> ofOne) {
        long othersMs = ofOne.stream().skip(1).mapToLong(each -> each.ms().orElse(0)).sum();
        String longest = outage(ofOne.getFirst());
        return ofOne.size() == 1
                ? longest
                : longest
                        + " "
                        + say("outage.more", ofOne.size() - 1, duration(othersMs * NS_PER_MS));
    }

    private String outage(Outage outage) {
        return outage.ms().isEmpty()
                ? say("outage.open." + outage.kind(), outage.subject())
                : say(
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
                ? say("absence.missing", lost)
                : say("absence.back", lost, duration(absence.backMs().getAsLong() * NS_PER_MS));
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
            return String.format(locale, "%.1f ms", ms);
        }
        if (ms < SECONDS_FROM_MS) {
            return String.format(locale, "%.0f ms", ms);
        }
        if (ms < MINUTES_FROM_MS) {
            return String.format(locale, "%.1f s", ms / 1000);
        }
        long seconds = Math.round(ms / 1000);
        return "%d min %d s".formatted(seconds / 60, seconds % 60);
    }
}
