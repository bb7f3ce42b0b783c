package io.aplomb.monitoring.report;

import io.aplomb.host.text.Options;
import io.aplomb.host.text.SpokenLanguage;
import io.aplomb.monitoring.mon.TimeValue;
import io.aplomb.monitoring.node.MonitorFiles;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code aplomb availability [--since 30d] [--classes] [--json] [--state DIR]}. */
public final class AvailabilityCommand {

    /** The word that leads here. */
    public static final String NAME = "availability";

    private static final String SINCE = "--since";
    private static final String CLASSES = "--classes";
    private static final String JSON = "--json";
    private static final String STATE = "--state";
    private static final String MONTH = "30d";
    private static final int OK = 0;
    private static final int FAILED = 1;

    /** Asks all machines of the platform for their ledgers. */
    @FunctionalInterface
    public interface Platform {
        /** The ledgers, as {@link MonitorFiles#ledger} has them. */
        List<String> ledgers() throws IOException;
    }

    private final Map<String, String> environment;
    private final Platform platform;
    private final PrintStream out;
    private final PrintStream err;

    /**
     * @param environment says which language is spoken
     */
    public AvailabilityCommand(
            Map<String, String> environment, Platform platform, PrintStream out, PrintStream err) {
        this.environment = environment;
        this.platform = platform;
        this.out = out;
        this.err = err;
    }

    /** What the command line accepts. */
    public static CommandSpec spec() {
        CommandSpec command = CommandSpec.create().name(NAME);
        command.usageMessage()
                .description("Tells how available the services were that aplomb mon looks after.");
        command.addOption(Options.text(SINCE, "TIME", "How far back: 12h, 30d (default), 365d."));
        command.addOption(
                Options.flag(CLASSES, "The classes of availability, and what each may be away."));
        command.addOption(Options.flag(JSON, "For programs."));
        command.addOption(
                Options.text(
                        STATE, "DIR", "What the aplomb mon with that --state has measured alone."));
        command.addOption(SpokenLanguage.option());
        return command;
    }

    /** Tells; the exit code is 1 where words are wrong or nobody answers. */
    public int run(ParseResult command) {
        Optional<String> language = SpokenLanguage.asked(command);
        Optional<String> wrong = language.flatMap(SpokenLanguage::problem);
        if (wrong.isPresent()) {
            return failed(wrong.get());
        }
        AvailabilityText words =
                new AvailabilityText(
                        SpokenLanguage.isFrench(language, environment), ZoneId.systemDefault());
        if (command.hasMatchedOption(CLASSES)) {
            out.print(words.classes());
            return OK;
        }
        String since = command.matchedOptionValue(SINCE, MONTH);
        OptionalLong sinceMs = TimeValue.ms(since);
        if (sinceMs.isEmpty()) {
            return failed("'%s' is no time: write 12h or 30d".formatted(since));
        }
        try {
            String state = command.matchedOptionValue(STATE, "");
            List<String> ledgers =
                    state.isEmpty()
                            ? platform.ledgers()
                            : List.of(MonitorFiles.ledger(Path.of(state)));
            long nowMs = System.currentTimeMillis();
            Duration time = Duration.ofMillis(sinceMs.getAsLong());
            out.print(
                    command.hasMatchedOption(JSON)
                            ? Measurements.json(ledgers, time, nowMs) + "\n"
                            : words.of(Measurements.report(ledgers, time, nowMs)));
            out.flush();
            return OK;
        } catch (IOException silent) {
            return failed(String.valueOf(silent.getMessage()));
        }
    }

    private int failed(String message) {
        err.println("aplomb availability: " + message);
        return FAILED;
    }
}
