package io.aplomb.monitoring.model;

/**
 * What a mon.cf says of the monitoring as a whole. Folders are as written, empty where they are
 * not; several are divided by colons.
 *
 * @param places where its files are
 * @param randomStartMs within which the first questions are asked; -1 where it is not set
 * @param mostProcesses how many monitors run at once; 0 for any number
 * @param historyLength how many alerts and failures are kept to be shown
 * @param startupAlertsOnReset whether a reload is told as a start is
 * @param excluded when nothing is asked
 * @param facility of syslog
 * @param traps where traps come in
 */
public record MonitorSettings(
        Places places,
        long randomStartMs,
        int mostProcesses,
        int historyLength,
        boolean startupAlertsOnReset,
        TimePeriod excluded,
        String facility,
        Traps traps) {

    /**
     * Files and folders.
     *
     * @param downtimeLog where failures are written down when they are over; empty for nowhere
     */
    public record Places(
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
     * Where traps come in, by UDP.
     *
     * @param address to listen at; empty for all
     * @param port 0 for Mon's
     */
    public record Traps(String address, int port) {}
}
