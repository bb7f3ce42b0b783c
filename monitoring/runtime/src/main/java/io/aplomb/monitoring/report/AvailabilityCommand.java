package io.aplomb.monitoring.report;

import io.aplomb.base.command.Arguments;
import io.aplomb.host.text.MessageLanguage;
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

/** The command {@code aplomb availability [--since 30d] [--classes] [--json] [--state DIR]}. */
public final class AvailabilityCommand {

    /** Name of the subcommand. */
    public static final String NAME = "availability";

    private static final String SINCE = "--since";
    private static final String CLASSES = "--classes";
    private static final String JSON = "--json";
    private static final String STATE = "--state";
    private static final String MONTH = "30d";
    private static final int OK = 0;
    private static final int FAILED = 1;

    /** Source of the ledgers of all machines in the platform. */
    @FunctionalInterface
    public interface Platform {
        /** Returns the ledgers in the form of {@link MonitorFiles#ledger}. */
        List<String> ledgers() throws IOException;
    }

    private final Map<String, String> environment;
    private final Platform platform;
    private final PrintStream out;
    private final PrintStream err;

    /**
     * Creates the command.
     *
     * @param environment determines the output language
     */
    public AvailabilityCommand(
            Map<String, String> environment, Platform platform, PrintStream out, PrintStream err) {
        this.environment = environment;
        this.platform = platform;
        this.out = out;
        this.err = err;
    }

    /**
     * Prints the report. Returns 1 if the arguments are invalid or the ledgers cannot be obtained.
     */
    public int run(Arguments command) {
        Optional<String> language = MessageLanguage.requested(command);
        Optional<String> error = language.flatMap(MessageLanguage::problem);
        if (error.isPresent()) {
            return failed(error.get());
        }
        AvailabilityText formatter =
                new AvailabilityText(
                        MessageLanguage.isFrench(language, environment), ZoneId.systemDefault());
        if (command.has(CLASSES)) {
            out.print(formatter.classes());
            return OK;
        }
        String since = command.value(SINCE, MONTH);
        OptionalLong sinceMs = TimeValue.ms(since);
        if (sinceMs.isEmpty()) {
            return failed("'%s' is not a valid time: write 12h or 30d".formatted(since));
        }
        try {
            String state = command.value(STATE, "");
            List<String> ledgers =
                    state.isEmpty()
                            ? platform.ledgers()
                            : List.of(MonitorFiles.ledger(Path.of(state)));
            long nowMs = System.currentTimeMillis();
            Duration time = Duration.ofMillis(sinceMs.getAsLong());
            out.print(
                    command.has(JSON)
                            ? AvailabilityReports.json(ledgers, time, nowMs) + "\n"
                            : formatter.of(AvailabilityReports.report(ledgers, time, nowMs)));
            out.flush();
            return OK;
        } catch (IOException e) {
            return failed(String.valueOf(e.getMessage()));
        }
    }

    private int failed(String message) {
        err.println("aplomb availability: " + message);
        return FAILED;
    }
}
