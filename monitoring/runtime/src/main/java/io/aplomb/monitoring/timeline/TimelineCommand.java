package io.aplomb.monitoring.timeline;

import io.aplomb.api.event.EventKind;
import io.aplomb.base.command.Arguments;
import io.aplomb.base.time.Intervals;
import io.aplomb.base.time.IsoTimes;
import io.aplomb.host.events.EventHistory;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.text.MessageLanguage;
import io.aplomb.monitoring.incident.Timeline;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** The command {@code aplomb timeline [--last] [--since TIME] [--json|--html] [FILE...]}. */
public final class TimelineCommand {

    /** The command name. */
    public static final String NAME = "timeline";

    private static final String LAST = "--last";
    private static final String SINCE = "--since";
    private static final String JSON = "--json";
    private static final String HTML = "--html";
    private static final String EVENTS = "--events";
    private static final String NOTE = "--note";

    private final Map<String, String> environment;
    private final Supplier<Optional<String>> cluster;
    private final Labs labs;
    private final PrintStream out;
    private final PrintStream err;

    /**
     * The labs on this machine. Each is analysed separately, since it cannot cause anything outside
     * itself.
     */
    @FunctionalInterface
    public interface Labs {
        /** Returns the event directories of each lab. */
        List<List<Path>> paths() throws IOException;
    }

    /**
     * @param cluster supplies the event lines of all nodes; empty if this machine is not in a
     *     running cluster
     */
    public TimelineCommand(
            Map<String, String> environment,
            Supplier<Optional<String>> cluster,
            Labs labs,
            PrintStream out,
            PrintStream err) {
        this.environment = environment;
        this.cluster = cluster;
        this.labs = labs;
        this.out = out;
        this.err = err;
    }

    /** Prints the timelines. Returns 1 for invalid arguments or an unreadable file. */
    public int run(Arguments command) {
        Optional<String> language = MessageLanguage.requested(command);
        Optional<String> usageError = language.flatMap(MessageLanguage::problem);
        if (usageError.isEmpty() && command.has(JSON) && command.has(HTML)) {
            usageError = Optional.of("--json and --html exclude each other");
        }
        if (usageError.isPresent()) {
            return failed(usageError.get());
        }
        String note = command.value(NOTE, "");
        if (!note.isBlank()) {
            try (EventJournal journal = EventJournal.open(environment, "note")) {
                journal.emit(EventKind.NOTE, note.strip(), "");
            }
            return 0;
        }
        String since = command.value(SINCE, "");
        OptionalLong fromMs = since.isEmpty() ? OptionalLong.of(Long.MIN_VALUE) : fromMs(since);
        if (fromMs.isEmpty()) {
            return failed(
                    "'%s' is not a time: write 30min, 2h or 2026-12-31T18:00".formatted(since));
        }
        try {
            List<Path> paths = command.operands().stream().map(Path::of).toList();
            List<Timeline> timelines =
                    (paths.isEmpty() ? allTimelines() : Timeline.of(EventHistory.read(paths)))
                            .stream().filter(each -> each.beginMs() >= fromMs.getAsLong()).toList();
            if (command.has(LAST) && !timelines.isEmpty()) {
                timelines = List.of(timelines.getLast());
            }
            TimelineMessages messages =
                    new TimelineMessages(
                            MessageLanguage.isFrench(language, environment),
                            ZoneId.systemDefault());
            out.print(text(command, timelines, messages));
            out.flush();
            return 0;
        } catch (IOException unreadable) {
            return failed("cannot read " + unreadable.getMessage());
        }
    }

    private static String text(
            Arguments command, List<Timeline> timelines, TimelineMessages messages) {
        if (command.has(JSON)) {
            return TimelineJson.of(timelines);
        }
        if (command.has(HTML)) {
            return TimelineHtml.of(timelines, messages);
        }
        boolean events = command.has(EVENTS);
        List<String> texts = new ArrayList<>();
        timelines.forEach(each -> texts.add(TimelineText.of(each, messages, events)));
        return timelines.isEmpty() ? messages.format("nothing") + "\n" : String.join("\n", texts);
    }

    /**
     * Merges local and cluster events, since a daemon with another state directory records its
     * events separately.
     */
    private List<Timeline> allTimelines() throws IOException {
        String local = EventHistory.lines(environment);
        List<Timeline> all =
                new ArrayList<>(Timeline.of(EventHistory.parse(local + cluster.get().orElse(""))));
        for (List<Path> lab : labs.paths()) {
            all.addAll(Timeline.of(EventHistory.read(lab)));
        }
        all.sort(Comparator.comparingLong(Timeline::beginMs));
        return all;
    }

    /** Parses a time to epoch milliseconds; empty if it is invalid. */
    private static OptionalLong fromMs(String since) {
        OffsetDateTime now = OffsetDateTime.now(ZoneId.systemDefault());
        Optional<OffsetDateTime> time = IsoTimes.parse(since, now);
        if (time.isPresent()) {
            return OptionalLong.of(time.get().toInstant().toEpochMilli());
        }
        long agoMs = Intervals.timeoutMillis(since);
        return agoMs < 0
                ? OptionalLong.empty()
                : OptionalLong.of(now.toInstant().toEpochMilli() - agoMs);
    }

    private int failed(String message) {
        err.println("aplomb timeline: " + message);
        return 1;
    }
}
