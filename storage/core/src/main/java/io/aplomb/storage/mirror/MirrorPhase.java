package io.aplomb.storage.mirror;

import io.aplomb.api.platform.MirrorStatus.MirrorState;
import java.util.List;

/**
 * The phase of a mirror. The epoch rises, and the ends change places, on the arrows marked with *.
 *
 * <pre>
 * Rejoining --a run has completed--&gt; Following &lt;--resume-- Held &lt;--too many deletions-- Following
 * Following --switchover--&gt; SwitchingOver --*a run of the frozen source has completed--&gt; Following
 *                           SwitchingOver --timeout--&gt; Following
 * any --failover--&gt; FailingOver --*no node is receiving--&gt; Rejoining
 * </pre>
 *
 * <p>Between two sites, the last run leads to {@link Drained}, and only a {@link Direction}
 * reverses the ends.
 */
public sealed interface MirrorPhase {

    /** The target is a copy of the source, and is brought up to date. */
    record Following() implements MirrorPhase {}

    /** The target may have data of its own, which the next run sets aside. */
    record Rejoining() implements MirrorPhase {}

    /** Copying has stopped until an administrator decides about a mass deletion. */
    record Held(long deletions) implements MirrorPhase {}

    /**
     * The source is being made read-only, for a last run.
     *
     * @param attempt distinguishes this switchover from cancelled ones
     * @param frozen the nodes on which the source is read-only and has no writer
     */
    record SwitchingOver(long attempt, long timeoutSeconds, List<String> frozen)
            implements MirrorPhase {
        /** Copies the list. */
        public SwitchingOver {
            frozen = List.copyOf(frozen);
        }
    }

    /** The target has everything from the frozen source at the other site. */
    record Drained(long attempt) implements MirrorPhase {}

    /** The target becomes the source as it is, once its receiver has stopped. */
    record FailingOver() implements MirrorPhase {}

    /** Returns the phase that the status shows. */
    default MirrorState status() {
        return switch (this) {
            case Following _ -> MirrorState.FOLLOWING;
            case Rejoining _ -> MirrorState.REJOINING;
            case Held _ -> MirrorState.HELD;
            case SwitchingOver _, Drained _ -> MirrorState.SWITCHING_OVER;
            case FailingOver _ -> MirrorState.FAILING_OVER;
        };
    }
}
