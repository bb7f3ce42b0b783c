package io.aplomb.monitoring.model;

/**
 * Global settings of a mon.cf. Directories are kept as written, separated by colons, and are empty
 * if not set.
 *
 * @param locations file and directory locations
 * @param randomStartMs window over which the first checks are spread, or -1 if not set
 * @param maxProcesses maximum number of concurrent monitors, or 0 for no limit
 * @param historyLength number of alerts and failures kept for display
 * @param startupAlertsOnReset whether a reload triggers the startup alerts
 * @param excluded the period in which no checks run
 * @param facility the syslog facility
 * @param traps the listener for traps
 */
public record MonitorSettings(
        Locations locations,
        long randomStartMs,
        int maxProcesses,
        int historyLength,
        boolean startupAlertsOnReset,
        TimePeriod excluded,
        String facility,
        Traps traps) {

    /**
     * File and directory locations.
     *
     * @param downtimeLog file to which finished outages are logged, or empty for none
     */
    public record Locations(
            String base,
            String configuration,
            String monitors,
            String alerts,
            String state,
            String logs,
            String authority,
            String processId,
            String downtimeLog) {}

    /**
     * UDP listener for traps.
     *
     * @param address the bind address, or empty for all
     * @param port 0 for Mon's default
     */
    public record Traps(String address, int port) {}
}
