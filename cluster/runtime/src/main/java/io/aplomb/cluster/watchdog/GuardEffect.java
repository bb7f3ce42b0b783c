package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.watchdog.GuardSettings.SelfFence;
import java.util.List;

/** An action of the lease watchdog. Effects must be applied in order. */
sealed interface GuardEffect {

    /** Removes addresses and routes from the kernel. The outcome is {@link GuardEvent.Removed}. */
    record Remove(String id, List<Hold.Removal> removals) implements GuardEffect {}

    /** Kills processes without waiting for them to exit. */
    record Kill(List<Step.Target> processes) implements GuardEffect {}

    /** Starts a step. The outcome is {@link GuardEvent.StepEnded}, unless the step is aborted. */
    record Run(long run, Step step) implements GuardEffect {}

    /** Kills the processes of a step and discards it. */
    record Abort(long run) implements GuardEffect {}

    /** Resets the machine. If the machine survives, the outcome is {@link GuardEvent.FencingEnded}. */
    record Fence(int number, SelfFence way) implements GuardEffect {}

    /** Sends a report to the daemon, if it is listening. */
    record Tell(GuardReport report) implements GuardEffect {}

    /** Exits the watchdog process. @param safe whether it is safe to disarm the hardware watchdog */
    record End(boolean safe) implements GuardEffect {}
}
