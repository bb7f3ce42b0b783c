package io.aplomb.api.platform;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Immutable status of a one-way copy of a directory.
 *
 * @param source the nodes and the directory, as {@code NODE[,NODE...]:DIRECTORY}
 * @param receiver the node that writes to the target; empty if there is none
 * @param lagMs the age of the last complete run; -1 if unknown, or if there has been none
 * @param progress the long work that is in progress, or empty
 * @param problems what needs attention
 */
public record MirrorStatus(
        String name,
        long epoch,
        MirrorState phase,
        String source,
        String target,
        String receiver,
        long lagMs,
        String progress,
        List<String> problems) {

    /** Copies the list. */
    public MirrorStatus {
        problems = List.copyOf(problems);
    }

    /** Adds what another node reports about the same mirror, unless it knows another epoch. */
    public MirrorStatus merge(MirrorStatus other) {
        if (other.epoch != epoch) {
            return other.epoch > epoch ? other : this;
        }
        return new MirrorStatus(
                name,
                epoch,
                phase,
                source,
                target,
                receiver,
                lagMs < 0 || other.lagMs < 0
                        ? Math.max(lagMs, other.lagMs)
                        : Math.min(lagMs, other.lagMs),
                progress.isEmpty() ? other.progress : progress,
                Stream.concat(problems.stream(), other.problems.stream()).distinct().toList());
    }

    /** Returns the lag as users read it. */
    public String lagText() {
        return lagMs < 0 ? "unknown" : String.format(Locale.ROOT, "%.1f s", lagMs / 1000.0);
    }

    /** The phase of a mirror. */
    public enum MirrorState implements StatusValue {
        FOLLOWING,
        REJOINING,
        HELD,
        SWITCHING_OVER,
        FAILING_OVER;

        @Override
        public String toString() {
            return StatusValue.label(this);
        }
    }
}
