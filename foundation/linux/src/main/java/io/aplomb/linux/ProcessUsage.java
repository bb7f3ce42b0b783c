package io.aplomb.linux;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The resources that some processes use (proc_pid_stat(5), proc_pid_status(5)). Immutable.
 *
 * @param cpuMs their processor time, with that of the children for which they have waited
 * @param memoryBytes their resident memory. Of what they can share, it has only the largest amount
 * @param startTicks the start of the oldest, in clock ticks since the boot
 * @param users the real user ID of each, by its PID
 */
public record ProcessUsage(
        long cpuMs, long memoryBytes, long startTicks, Map<Integer, Long> users) {
    /** Linux reports times in hundredths of a second on all of Aplomb's architectures. */
    private static final int TICK_MS = 10;

    /** The positions of utime and cstime among the fields after the name. */
    private static final int FIRST_TIME = 11;

    private static final int LAST_TIME = 14;

    private static final String UID = "\nUid:\t";

    /** Measures those of some processes that still run, or returns empty if none does. */
    public static Optional<ProcessUsage> of(Collection<Integer> pids) {
        long ticks = 0;
        long ownKib = 0;
        long sharedKib = 0;
        long startTicks = Long.MAX_VALUE;
        Map<Integer, Long> users = new HashMap<>();
        for (int pid : pids) {
            try {
                String stat = ProcessTable.text(pid, "stat");
                String status = ProcessTable.text(pid, "status");
                String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
                for (int field = FIRST_TIME; field <= LAST_TIME; field++) {
                    ticks += Long.parseLong(fields[field]);
                }
                int uid = status.indexOf(UID) + UID.length();
                users.put(pid, Long.parseLong(status, uid, status.indexOf('\t', uid), 10));
                ownKib += kib(status, "RssAnon");
                sharedKib = Math.max(sharedKib, kib(status, "RssFile") + kib(status, "RssShmem"));
                startTicks =
                        Math.min(
                                startTicks,
                                ProcessStatus.parse(pid, stat).orElseThrow().startTicks());
            } catch (IOException _) {
                // It has exited.
            }
        }
        return startTicks == Long.MAX_VALUE
                ? Optional.empty()
                : Optional.of(
                        new ProcessUsage(
                                ticks * TICK_MS, 1024 * (ownKib + sharedKib), startTicks, users));
    }

    /** A zombie has no memory. */
    private static long kib(String status, String name) {
        int line = status.indexOf("\n" + name + ":");
        return line < 0
                ? 0
                : Long.parseLong(
                        status.substring(line + name.length() + 2, status.indexOf("kB", line))
                                .strip());
    }
}
