package io.aplomb.monitoring.mon;

import io.aplomb.base.config.InvalidLineException;
import io.aplomb.monitoring.model.MonitorSettings;
import io.aplomb.monitoring.model.MonitorSettings.Locations;
import io.aplomb.monitoring.model.MonitorSettings.Traps;
import io.aplomb.monitoring.model.TimePeriod;
import java.util.HashMap;
import java.util.Map;

/** Mutable global settings under construction. */
final class SettingsDraft {

    private static final int HISTORY_LENGTH = 100;
    private static final int MAX_PORT = 65_535;
    private static final String DOWNTIME_LOG = "downtime.log";

    private final Map<String, String> texts = new HashMap<>();
    private long randomStartMs = -1;
    private int maxProcesses;
    private int historyLength = HISTORY_LENGTH;
    private int trapPort;
    private boolean startupAlertsOnReset;
    private boolean downtimeLogged;
    private TimePeriod excluded = TimePeriod.NEVER;
    private ServiceDraft.Defaults defaults = new ServiceDraft.Defaults("a", 0, false);

    ServiceDraft.Defaults defaults() {
        return defaults;
    }

    void apply(Entry entry) throws InvalidLineException {
        switch (entry.name()) {
            case "randstart" -> randomStartMs = entry.timeMs();
            case "maxprocs" -> maxProcesses = entry.number();
            case "histlength" -> historyLength = entry.number();
            case "trapport" -> trapPort = port(entry);
            case "startupalerts_on_reset" -> startupAlertsOnReset = entry.flag();
            case "dtlogging" -> downtimeLogged = entry.flag();
            case "exclude_period" ->
                    excluded = TimePeriodReader.read(entry.line(), entry.valueAt());
            case "dep_behavior" ->
                    defaults =
                            new ServiceDraft.Defaults(
                                    ServiceDraft.behaviour(entry),
                                    defaults.memoryMs(),
                                    defaults.unackSummary());
            case "dep_memory" ->
                    defaults =
                            new ServiceDraft.Defaults(
                                    defaults.dependencyBehaviour(),
                                    entry.timeMs(),
                                    defaults.unackSummary());
            case "unack_summary" ->
                    defaults =
                            new ServiceDraft.Defaults(
                                    defaults.dependencyBehaviour(),
                                    defaults.memoryMs(),
                                    entry.flag());
            default -> texts.put(entry.name(), entry.value().strip());
        }
    }

    private static int port(Entry entry) throws InvalidLineException {
        int port = entry.number();
        if (port < 1 || port > MAX_PORT) {
            throw entry.refusal(
                    "%d is not a valid port".formatted(port), "ports go from 1 to 65535");
        }
        return port;
    }

    private String text(String name) {
        return texts.getOrDefault(name, "");
    }

    MonitorSettings settings() {
        String log = text("dtlogfile");
        return new MonitorSettings(
                new Locations(
                        text("basedir"),
                        text("cfbasedir"),
                        text("mondir"),
                        text("alertdir"),
                        text("statedir"),
                        text("logdir"),
                        text("authfile"),
                        text("pidfile"),
                        !downtimeLogged ? "" : log.isEmpty() ? DOWNTIME_LOG : log),
                randomStartMs,
                maxProcesses,
                historyLength,
                startupAlertsOnReset,
                excluded,
                text("syslog_facility"),
                new Traps(text("trapbind"), trapPort));
    }
}
