package io.aplomb.linux;

import java.util.Optional;

/**
 * Parsed content of {@code /proc/PID/stat} (proc_pid_stat(5)).
 *
 * @param name the executable's file name unless the process changed it; at most 15 bytes
 * @param state R running, S sleeping, D waiting for disk, T stopped, Z zombie
 * @param parent the parent's PID, or 0 for none
 * @param group the process group ID
 * @param session the session ID
 * @param startTicks start time in clock ticks since boot; together with the PID it identifies a
 *     process uniquely
 */
public record ProcessStatus(
        int pid, String name, char state, int parent, int group, int session, long startTicks) {

    private static final String EXITED_STATES = "ZXx";
    private static final int PARENT = 1;
    private static final int GROUP = 2;
    private static final int SESSION = 3;
    private static final int START = 19;

    static Optional<ProcessStatus> parse(int pid, String line) {
        // The name is enclosed in parentheses and may itself contain parentheses.
        int open = line.indexOf('(');
        int close = line.lastIndexOf(')');
        if (open < 0 || close + 2 >= line.length()) {
            return Optional.empty();
        }
        String[] fields = line.substring(close + 2).strip().split(" ");
        if (fields.length <= START) {
            return Optional.empty();
        }
        return Optional.of(
                new ProcessStatus(
                        pid,
                        line.substring(open + 1, close),
                        fields[0].charAt(0),
                        Integer.parseInt(fields[PARENT]),
                        Integer.parseInt(fields[GROUP]),
                        Integer.parseInt(fields[SESSION]),
                        Long.parseLong(fields[START])));
    }

    /** Returns whether both statuses describe the same process, even if PIDs were reused. */
    public boolean isSame(ProcessStatus other) {
        return pid == other.pid && startTicks == other.startTicks;
    }

    /** Returns whether the process has not exited. */
    public boolean isRunning() {
        return EXITED_STATES.indexOf(state) < 0;
    }
}
