package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.watchdog.LeaseWatchdogSettings.SelfFence;
import java.util.List;

/** An action of the lease watchdog. Effects must be applied in order. */
sealed interface WatchdogEffect {

    /**
     * Removes addresses and routes from the kernel. The outcome is {@link WatchdogEvent.Removed}.
     */
    record Remove(String id, List<LeasedResource.Removal> removals) implements WatchdogEffect {}

    /** Kills processes without waiting for them to exit. */
    record Kill(List<StopStep.Target> processes) implements WatchdogEffect {}

    /**
     * Starts a step. The outcome is {@link WatchdogEvent.StepEnded}, unless the step is aborted.
     */
    record Run(long run, StopStep step) implements WatchdogEffect {}

    /** Kills the daemon, whose connection then ends. */
    record KillDaemon(int pid) implements WatchdogEffect {}

    /**
     * Notifies the lease protocol that the stop which its phase demands has ended.
     *
     * @param complete whether no guarded resource is left
     */
    record StopFinished(boolean complete) implements WatchdogEffect {}

    /** Kills the processes of a step and discards it. */
    record Abort(long run) implements WatchdogEffect {}

    /**
     * Resets the machine. If the machine survives, the outcome is {@link
     * WatchdogEvent.FencingEnded}.
     */
    record Fence(int number, SelfFence method) implements WatchdogEffect {}

    /** Sends a report to the daemon, if it is listening. */
    record Report(WatchdogReport report) implements WatchdogEffect {}

    /**
     * Exits the watchdog process.
     *
     * @param safe whether it is safe to disarm the hardware watchdog
     */
    record Exit(boolean safe) implements WatchdogEffect {}
}
