package io.aplomb.linux;

import java.util.Optional;

/**
 * Parsed content of {@code /proc/PID/task/TID/stat} (proc_pid_stat(5)).
 *
 * @param state R running or waiting for a processor, S sleeping, D waiting for disk, T stopped, t
 *     stopped by a debugger
 * @param processorMs the processor time used, in user and kernel mode
 */
public record ThreadStatus(char state, long processorMs) {
    private static final int USER_TIME = 11;
    private static final int SYSTEM_TIME = 12;

    /** USER_HZ is 100 on all supported architectures. */
    private static final int MS_PER_TICK = 10;

    static Optional<ThreadStatus> parse(String line) {
        String[] fields = line.substring(line.lastIndexOf(')') + 1).strip().split(" ");
        if (fields.length <= SYSTEM_TIME) {
            return Optional.empty();
        }
        long ticks = Long.parseLong(fields[USER_TIME]) + Long.parseLong(fields[SYSTEM_TIME]);
        return Optional.of(new ThreadStatus(fields[0].charAt(0), ticks * MS_PER_TICK));
    }
}
