package io.aplomb.monitoring.timeline;

import io.aplomb.api.event.EventKind;
import io.aplomb.base.time.Intervals;
import io.aplomb.base.time.IsoTimes;
import io.aplomb.host.events.EventHistory;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.text.CliOptions;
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
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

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

    /** Returns the command-line syntax. */
    public static CommandSpec spec() {
        CommandSpec command = CommandSpec.create().name(NAME);
        command.usageMessage()
                .description(
                        "Shows the phases of each failover across all layers, and how long"
                                + " clients were without service.");
        command.addOption(CliOptions.flag(LAST, "Show only the last incident."));
        command.addOption(
                CliOptions.text(
                        SINCE,
                        "TIME",
                        "Show incidents that started after this: 30min, 2h, or an ISO 8601 time."));
        command.addOption(CliOptions.flag(EVENTS, "Show all events, not only the phases."));
        command.addOption(
                CliOptions.text(
                        NOTE,
                        "TEXT",
                        "Record what you are about to do, as the cause of what follows, and"
                                + " print nothing."));
        command.addOption(CliOptions.flag(JSON, "Print JSON."));
        command.addOption(CliOptions.flag(HTML, "Print a self-contained HTML page."));
        command.addOption(MessageLanguage.option());
        command.addPositional(
                PositionalParamSpec.builder()
                        .index("0..*")
                        .arity("0..*")
                        .type(List.class)
                        .auxiliaryTypes(Path.class)
                        .paramLabel("FILE|DIR")
                        .description(
                                "Event files of any machines, instead of those of this machine and its cluster.")
                        .build());
        return command;
    }

    /** Prints the timelines. Returns 1 for invalid arguments or an unreadable file. */
    public int run(ParseResult command) {
        Optional<String> language = MessageLanguage.requested(command);
        Optional<String> usageError = language.flatMap(MessageLanguage::problem);
        if (usageError.isEmpty()
                && command.hasMatchedOption(JSON)
                && command.hasMatchedOption(HTML)) {
            usageError = Optional.of("--json and --html exclude each other");
        }
        if (usageError.isPresent()) {
            return failed(usageError.get());
        }
        String note = command.matchedOptionValue(NOTE, "");
        if (!note.isBlank()) {
            try (EventJournal journal = EventJournal.open(environment, "note")) {
                journal.emit(EventKind.NOTE, note.strip(), "");
            }
            return 0;
        }
        String since = command.matchedOptionValue(SINCE, "");
        OptionalLong fromMs = since.isEmpty() ? OptionalLong.of(Long.MIN_VALUE) : fromMs(since);
        if (fromMs.isEmpty()) {
            return failed(
                    "'%s' is not a time: write 30min, 2h or 2026-12-31T18:00".formatted(since));
        }
        try {
            List<Path> paths = command.matchedPositionalValue(0, List.of());
            List<Timeline> timelines =
                    (paths.isEmpty() ? allTimelines() : Timeline.of(EventHistory.read(paths)))
                            .stream().filter(each -> each.beginMs() >= fromMs.getAsLong()).toList();
            if (command.hasMatchedOption(LAST) && !timelines.isEmpty()) {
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
            ParseResult command, List<Timeline> timelines, TimelineMessages messages) {
        if (command.hasMatchedOption(JSON)) {
            return TimelineJson.of(timelines);
        }
        if (command.hasMatchedOption(HTML)) {
            return TimelineHtml.of(timelines, messages);
        }
        boolean events = command.hasMatchedOption(EVENTS);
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
