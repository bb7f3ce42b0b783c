package io.aplomb.monitoring.timeline;

import io.aplomb.api.event.EventKind;
import io.aplomb.base.time.Intervals;
import io.aplomb.base.time.IsoTimes;
import io.aplomb.host.events.EventHistory;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.text.Options;
import io.aplomb.host.text.SpokenLanguage;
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

    /** The labs on this machine. Each is analysed separately, since it cannot cause anything outside itself. */
    @FunctionalInterface
    public interface Labs {
        /** Returns the event directories of each lab. */
        List<List<Path>> places() throws IOException;
    }

    /** @param cluster supplies the event lines of all nodes; empty if this machine is not in a running cluster */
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
        command.addOption(Options.flag(LAST, "Show only the last incident."));
        command.addOption(
                Options.text(
                        SINCE,
                        "TIME",
                        "Show incidents that started after this: 30min, 2h, or an ISO 8601 time."));
        command.addOption(Options.flag(EVENTS, "Show all events, not only the phases."));
        command.addOption(
                Options.text(
                        NOTE,
                        "TEXT",
                        "Record what you are about to do, as the cause of what follows, and"
 + " print nothing."));
        command.addOption(Options.flag(JSON, "Print JSON."));
        command.addOption(
                Options.flag(HTML, "Print a self-contained HTML page."));
        command.addOption(SpokenLanguage.option());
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
        Optional<String> language = SpokenLanguage.asked(command);
        Optional<String> wrong = language.flatMap(SpokenLanguage::problem);
        if (wrong.isEmpty() && command.hasMatchedOption(JSON) && command.hasMatchedOption(HTML)) {
            wrong = Optional.of("--json and --html exclude each other");
        }
        if (wrong.isPresent()) {
            return failed(wrong.get());
        }
        String note = command.matchedOptionValue(NOTE, "");
        if (!note.isBlank()) {
            try (EventJournal journal = EventJournal.open(environment, "note")) {
                journal.tell(EventKind.NOTE, note.strip(), "");
            }
            return 0;
        }
        String since = command.matchedOptionValue(SINCE, "");
        OptionalLong fromMs = since.isEmpty() ? OptionalLong.of(Long.MIN_VALUE) : fromMs(since);
        if (fromMs.isEmpty()) {
            return failed("'%s' is not a time: write 30min, 2h or 2026-12-31T18:00".formatted(since));
        }
        try {
            List<Path> places = command.matchedPositionalValue(0, List.of());
            List<Timeline> told =
                    (places.isEmpty() ? known() : Timeline.of(EventHistory.read(places)))
                            .stream().filter(each -> each.beginMs() >= fromMs.getAsLong()).toList();
            if (command.hasMatchedOption(LAST) && !told.isEmpty()) {
                told = List.of(told.getLast());
            }
            TimelineWords words =
                    new TimelineWords(
                            SpokenLanguage.isFrench(language, environment), ZoneId.systemDefault());
            out.print(text(command, told, words));
            out.flush();
            return 0;
        } catch (IOException unreadable) {
            return failed("cannot read " + unreadable.getMessage());
        }
    }

    private static String text(ParseResult command, List<Timeline> told, TimelineWords words) {
        if (command.hasMatchedOption(JSON)) {
            return TimelineJson.of(told);
        }
        if (command.hasMatchedOption(HTML)) {
            return TimelineHtml.of(told, words);
        }
        boolean events = command.hasMatchedOption(EVENTS);
        List<String> texts = new ArrayList<>();
        told.forEach(each -> texts.add(TimelineText.of(each, words, events)));
        return told.isEmpty() ? words.say("nothing") + "\n" : String.join("\n", texts);
    }

    /** Merges local and cluster events, since a daemon with another state directory records its events separately. */
    private List<Timeline> known() throws IOException {
        String here = EventHistory.lines(environment);
        List<Timeline> all =
                new ArrayList<>(Timeline.of(EventHistory.parse(here + cluster.get().orElse(""))));
        for (List<Path> lab : labs.places()) {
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
