package io.aplomb.cluster.watchdog;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.IntPredicate;

/**
 * The program that runs as the watchdog process, as the daemon sees it.
 *
 * @param mainClass a class whose main method calls {@link LeaseWatchdogProcess#run}
 * @param shared returns whether a {@link HostedService} is running in the process with that PID,
 *     and must not block. Such a process is killed only if it hangs. It outlives the lease, and is
 *     not replaced for being of another build.
 */
public record WatchdogProgram(Class<?> mainClass, IntPredicate shared) {
    /** A process that holds only the lease. */
    public static final WatchdogProgram LEASE_ONLY =
            new WatchdogProgram(LeaseWatchdogProcess.class, _ -> false);

    /** Returns whether a process that reports this build runs the same program as this one. */
    public static boolean isThisBuild(String build) {
        return build.equals(WatchdogLauncher.THIS_BUILD);
    }

    /**
     * Starts a process for the hosted service, without waiting for it. A node that starts later
     * uses the same process.
     *
     * @param directory the node's state directory
     * @return the PID
     */
    public int spawn(Path directory) throws IOException {
        WatchdogConnection started =
                new WatchdogLauncher(directory, WatchdogLauncher.THIS_BUILD, this).spawn();
        started.close();
        return started.pid();
    }
}
