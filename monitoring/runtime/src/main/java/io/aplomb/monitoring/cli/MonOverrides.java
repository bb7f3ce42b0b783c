package io.aplomb.monitoring.cli;

import io.aplomb.monitoring.cli.MonOptions.Option;
import io.aplomb.monitoring.cli.MonOptions.UsageException;
import io.aplomb.monitoring.model.MonitorConfig;
import io.aplomb.monitoring.model.MonitorSettings;
import io.aplomb.monitoring.model.MonitorSettings.Locations;
import io.aplomb.monitoring.model.MonitorSettings.Traps;
import io.aplomb.monitoring.mon.TimeValue;
import java.util.OptionalLong;

/** Command-line settings that override those in mon.cf. */
final class MonOverrides {

    private static final int MAX_PORT = 65_535;

    private final MonOptions options;

    MonOverrides(MonOptions options) {
        this.options = options;
    }

    /**
     * Returns the configuration with the overrides applied.
     *
     * @throws UsageException if a number or duration is invalid
     */
    MonitorConfig applyTo(MonitorConfig config) throws UsageException {
        MonitorSettings file = config.settings();
        int port = number(Option.TRAP_PORT, file.traps().port());
        if (port > MAX_PORT) {
            throw new UsageException("-t: %d is not a valid port".formatted(port));
        }
        MonitorSettings settings =
                new MonitorSettings(
                        locations(file.locations()),
                        randomStartMs(file.randomStartMs()),
                        number(Option.PROCESSES, file.maxProcesses()),
                        number(Option.HISTORY, file.historyLength()),
                        file.startupAlertsOnReset(),
                        file.excluded(),
                        text(Option.FACILITY, file.facility()),
                        new Traps(file.traps().address(), port));
        return new MonitorConfig(settings, config.groups(), config.services());
    }

    private Locations locations(Locations file) {
        return new Locations(
                text(Option.BASE, file.base()),
                text(Option.CONFIGURATION_FOLDER, file.configuration()),
                text(Option.MONITORS, file.monitors()),
                text(Option.ALERTS, file.alerts()),
                text(Option.SCRIPT_STATE, file.state()),
                text(Option.LOGS, file.logs()),
                text(Option.AUTHORITY, file.authority()),
                text(Option.PID_FILE, file.processId()),
                file.downtimeLog());
    }

    private String text(Option option, String file) {
        return options.text(option).orElse(file);
    }

    private int number(Option option, int file) throws UsageException {
        String text = options.text(option).orElse(Integer.toString(file));
        if (!text.matches("\\d{1,9}")) {
            throw new UsageException("'%s' is not a number".formatted(text));
        }
        return Integer.parseInt(text);
    }

    private long randomStartMs(long file) throws UsageException {
        String text = options.text(Option.RANDOM_START).orElse("");
        if (text.isEmpty()) {
            return file;
        }
        OptionalLong ms = TimeValue.ms(text);
        if (ms.isEmpty()) {
            throw new UsageException(
                    "-r: '%s' is not a valid time: write 30s or 5m".formatted(text));
        }
        return ms.getAsLong();
    }
}
