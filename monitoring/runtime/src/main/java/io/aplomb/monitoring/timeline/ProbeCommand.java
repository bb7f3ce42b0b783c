package io.aplomb.monitoring.timeline;

import io.aplomb.api.event.Event;
import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.Figure;
import io.aplomb.base.time.Intervals;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.text.Options;
import io.aplomb.host.text.SpokenLanguage;
import java.io.PrintStream;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

/** The command {@code aplomb probe URL|HOST:PORT}, which polls a service continuously and records its outages. */
public final class ProbeCommand {

    /** The command name. */
    public static final String NAME = "probe";

    private static final String EVERY = "--every";
    private static final String TIMEOUT = "--timeout";
    private static final String DURATION = "--for";
    private static final long EVERY_MS = 10;

    /** Shorter than TCP's initial retransmission timeout; otherwise a lost packet would look like a mere delay. */
    private static final long TIMEOUT_MS = 900;

    private static final long MAX_MS = 60_000;

    /** The limit on concurrent attempts, whatever the options. */
    private static final int MAX_WAITING = 1_000;

    private final Map<String, String> environment;
    private final PrintStream out;
    private final PrintStream err;

    public ProbeCommand(Map<String, String> environment, PrintStream out, PrintStream err) {
        this.environment = environment;
        this.out = out;
        this.err = err;
    }

    /** Returns the command-line syntax. */
    public static CommandSpec spec() {
        CommandSpec command = CommandSpec.create().name(NAME);
        command.usageMessage()
                .description(
                        "Requests a page or opens a connection continuously, and measures how"
 + " long the service is unavailable. 'aplomb timeline' includes the"
 + " results.");
        command.addPositional(
                PositionalParamSpec.builder()
                        .index("0")
                        .arity("1")
                        .type(String.class)
                        .paramLabel("URL|HOST:PORT")
                        .description("Success is a status below 500, or an established connection.")
                        .build());
        command.addOption(time(EVERY, "The interval between attempts (default: 10ms)."));
        command.addOption(time(TIMEOUT, "Slower responses count as failures (default: 900ms)."));
        command.addOption(time(DURATION, "Stop after this time (default: on INT or TERM)."));
        command.addOption(SpokenLanguage.option());
        return command;
    }

    private static OptionSpec time(String name, String description) {
        return Options.text(name, "TIME", description);
    }

    /** Probes until the duration elapses or a signal arrives. Returns 1 for invalid arguments. */
    public int run(ParseResult command) {
        Optional<String> language = SpokenLanguage.asked(command);
        try {
            language.flatMap(SpokenLanguage::problem)
                    .ifPresent(
                            problem -> {
                                throw new IllegalArgumentException(problem);
                            });
            ProbeTarget target = ProbeTarget.parse(command.matchedPositionalValue(0, ""));
            long everyMs = ms(command, EVERY, EVERY_MS, MAX_MS);
            long timeoutMs = ms(command, TIMEOUT, TIMEOUT_MS, MAX_MS);
            long durationMs = ms(command, DURATION, Long.MAX_VALUE, Long.MAX_VALUE);
            TimelineWords words =
                    new TimelineWords(
                            SpokenLanguage.isFrench(language, environment), ZoneId.systemDefault());
            try (EventJournal journal = EventJournal.open(environment, Event.PROBE)) {
                new Asking(target, (int) timeoutMs, journal, words).run(everyMs, durationMs);
            }
            return 0;
        } catch (IllegalArgumentException wrong) {
            err.println("aplomb probe: " + wrong.getMessage());
            return 1;
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            return 1;
        }
    }

    private static long ms(ParseResult command, String option, long usual, long most) {
        String typed = command.matchedOptionValue(option, "");
        if (typed.isEmpty()) {
            return usual;
        }
        long ms = Intervals.timeoutMillis(typed);
        if (ms < 1 || ms > most) {
            throw new IllegalArgumentException(
                    "%s takes a time such as 20ms or 5s, not '%s'".formatted(option, typed));
        }
        return ms;
    }

    /** One run of the probe. */
    private final class Asking {
        private final ProbeTarget target;
        private final int timeoutMs;
        private final EventJournal journal;
        private final TimelineWords words;
        private final ProbeSeries series = new ProbeSeries();

        Asking(ProbeTarget target, int timeoutMs, EventJournal journal, TimelineWords words) {
            this.target = target;
            this.timeoutMs = timeoutMs;
            this.journal = journal;
            this.words = words;
        }

        void run(long everyMs, long durationMs) throws InterruptedException {
            journal.tell(EventKind.PROBE_STARTED, target.name(), "");
            Thread ending = Thread.ofPlatform().unstarted(this::end);
            Runtime.getRuntime().addShutdownHook(ending);
            long beganNs = System.nanoTime();
            long nextNs = beganNs;
            while (TimeUnit.NANOSECONDS.toMillis(nextNs - beganNs) < durationMs) {
                if (series.waiting() < MAX_WAITING) {
                    ProbeSeries.Attempt attempt = series.begin(System.nanoTime());
                    Thread _ = Thread.ofVirtual().start(() -> ask(attempt));
                }
                nextNs = Math.max(nextNs + everyMs * 1_000_000, System.nanoTime());
                TimeUnit.NANOSECONDS.sleep(nextNs - System.nanoTime());
            }
            boolean _ = Runtime.getRuntime().removeShutdownHook(ending);
            journal.tell(EventKind.PROBE_STOPPED, target.name(), "");
        }

        private void end() {
            journal.tell(EventKind.PROBE_STOPPED, target.name(), "");
            journal.close();
        }

        private void ask(ProbeSeries.Attempt attempt) {
            Optional<String> failure = target.ask(timeoutMs);
            List<ProbeSeries.Change> changes = series.end(attempt, System.nanoTime(), failure);
            changes.forEach(this::tell);
        }

        private void tell(ProbeSeries.Change change) {
            switch (change) {
                case ProbeSeries.Change.Stopped(long atNs, String why) ->
                        tell(atNs, EventKind.ANSWERS_STOPPED, why, Map.of());
                case ProbeSeries.Change.Back(long atNs, long outageNs, long failed) ->
                        tell(
                                atNs,
                                EventKind.ANSWERS_BACK,
                                "",
                                Map.of(
                                        Figure.OUTAGE_MS,
                                        TimeUnit.NANOSECONDS.toMillis(outageNs),
                                        Figure.FAILED,
                                        failed));
            }
        }

        private void tell(long atNs, EventKind kind, String why, Map<Figure, Long> figures) {
            journal.tell(atNs, kind, target.name(), why, figures);
            long agoMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - atNs);
            String sentence =
                    words.say(
                            kind.name(),
                            target.name(),
                            "",
                            words.duration(
                                    TimeUnit.MILLISECONDS.toNanos(
                                            figures.getOrDefault(Figure.OUTAGE_MS, 0L))));
            out.println(
                    words.clock(System.currentTimeMillis() - agoMs)
                            + "  "
                            + sentence
                            + (why.isEmpty() ? "" : " (" + why + ")"));
            out.flush();
        }
    }
}
