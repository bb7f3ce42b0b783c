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

/** {@code aplomb timeline [--last] [--since TIME] [--json|--html] [FILE...]}. */
public final class TimelineCommand {

    /** The word that leads here. */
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

    /** Labs on this machine. Each is a world of its own: nothing outside is caused by it. */
    @FunctionalInterface
    public interface Labs {
        /** For each the folders that its processes write to. */
        List<List<Path>> places() throws IOException;
    }

    /**
     * @param cluster the lines of all nodes; empty where this machine belongs to no cluster that
     *     runs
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

    /** What the command line accepts. */
    public static CommandSpec spec() {
        CommandSpec command = CommandSpec.create().name(NAME);
        command.usageMessage()
                .description(
                        "Tells what each failover went through, over all layers, and for how long"
                                + " clients went without.");
        command.addOption(Options.flag(LAST, "The last incident alone."));
        command.addOption(
                Options.text(
                        SINCE,
                        "TIME",
                        "What began after that: 30min, 2h, or a time as ISO 8601 has it."));
        command.addOption(Options.flag(EVENTS, "All events, not the phases alone."));
        command.addOption(
                Options.text(
                        NOTE,
                        "TEXT",
                        "Tells nothing, but notes what you are about to do: the cause of"
                                + " what follows."));
        command.addOption(Options.flag(JSON, "For programs."));
        command.addOption(
                Options.flag(HTML, "One page that needs nothing else, to keep or to send."));
        command.addOption(SpokenLanguage.option());
        command.addPositional(
                PositionalParamSpec.builder()
                        .index("0..*")
                        .arity("0..*")
                        .type(List.class)
                        .auxiliaryTypes(Path.class)
                        .paramLabel("FILE|DIR")
                        .description(
                                "Events of any machines, instead of those of this one and its"
                                        + " cluster.")
                        .build());
        return command;
    }

    /** Tells; the exit code is 1 where words are wrong or a file cannot be read. */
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
            return failed("'%s' is no time: write 30min, 2h or 2026-12-31T18:00".formatted(since));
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

    /** The daemon writes to a folder of its own where it has another state directory. */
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

    /** Milliseconds since 1970; empty where it is no time. */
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
