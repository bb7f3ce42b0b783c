package io.aplomb.storage.mirror;

import java.util.Map;

/**
 * The state of one site's end of a mirror between sites. Immutable.
 *
 * @param writable whether it is the source, and not frozen
 * @param frozenAttempt the attempt in which it is read-only on all its online nodes, or 0
 * @param drainedAttempt the attempt in which it has received everything, or 0
 */
public record MirrorSummary(
        String identity, End end, boolean writable, long frozenAttempt, long drainedAttempt) {

    /**
     * Summarizes a mirror that has one end in this cluster.
     *
     * @param sessions the sessions of the online nodes, by name
     */
    public static MirrorSummary of(Mirror mirror, Map<String, Long> sessions) {
        boolean source = mirror.isRemote(mirror.target());
        return new MirrorSummary(
                mirror.settings().identity(),
                mirror.localEnds().getFirst(),
                source && !mirror.isReversing(),
                source
                                && mirror.phase() instanceof MirrorPhase.SwitchingOver it
                                && mirror.isFrozen(sessions)
                        ? it.attempt()
                        : 0,
                mirror.phase() instanceof MirrorPhase.Drained it ? it.attempt() : 0);
    }
}
