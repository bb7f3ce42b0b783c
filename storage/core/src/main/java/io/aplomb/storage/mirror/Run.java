package io.aplomb.storage.mirror;

import java.util.Map;
import java.util.Optional;

/**
 * The conditions under which one run of rsync takes place. It is aborted when {@link #due} returns
 * anything else. Immutable.
 *
 * @param attempt the switchover whose source was frozen before the run began, or 0
 * @param setsAside whether replaced files are the target's own, and are kept without a time limit
 */
public record Run(Mirror.Receiver receiver, long epoch, long attempt, boolean setsAside) {

    /** Up to this number, deletions are not compared with the number of files that remain. */
    private static final int FEW_DELETIONS = 10;

    /**
     * Returns the run that a node may make now.
     *
     * @param sessions the sessions of the online nodes, by name
     */
    public static Optional<Run> due(Mirror mirror, String node, Map<String, Long> sessions) {
        if (!mirror.activeReceiver(sessions).equals(Optional.of(node))) {
            return Optional.empty();
        }
        Mirror.Receiver receiver = mirror.receiver().orElseThrow();
        return switch (mirror.phase()) {
            case MirrorPhase.Following _ ->
                    Optional.of(new Run(receiver, mirror.epoch(), 0, false));
            case MirrorPhase.Rejoining _ -> Optional.of(new Run(receiver, mirror.epoch(), 0, true));
            case MirrorPhase.SwitchingOver switching ->
                    Optional.of(
                            new Run(
                                    receiver,
                                    mirror.epoch(),
                                    mirror.isFrozen(sessions) ? switching.attempt() : 0,
                                    false));
            case MirrorPhase.Held _, MirrorPhase.Drained _, MirrorPhase.FailingOver _ ->
                    Optional.empty();
        };
    }

    /**
     * Returns the number of deletions that a run may make. More are not plausible: they exceed the
     * limit, leave nothing, or remove most of the files.
     *
     * @param remaining the files and directories that the source has
     */
    public static long deletionLimit(Mirror mirror, long remaining) {
        long limit = mirror.settings().number(MirrorOption.MAX_DELETIONS);
        if (limit != Long.MAX_VALUE) {
            limit = remaining == 0 ? 0 : Math.min(limit, Math.max(FEW_DELETIONS, remaining));
        }
        return Math.max(limit, mirror.allowedDeletions());
    }
}
