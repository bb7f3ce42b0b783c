package io.aplomb.storage.drbd;

import io.aplomb.storage.drbd.DeviceState.Disk;
import io.aplomb.storage.drbd.DrbdVolume.Outdated;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The decisions that make the cluster the third vote of a DRBD volume.
 *
 * <pre>
 *                 the owner's fence handler asks, or a disk is seen to be behind
 *   both current ---------------------------------------------------------------> one is outdated
 *   (either may  &lt;--------------------------------------------------------------- (only the other may
 *    be claimed)          the owner sees both connected and up to date              be claimed)
 * </pre>
 *
 * <p>DRBD acknowledges a write when both disks have it, and allows one primary while connected.
 * Without its peer it completes no write, and no promotion, until the fence handler agrees. The
 * handler agrees after {@link #writeAlone} is committed, which excludes a claim by the peer. At
 * most one node therefore writes, and its copy has every acknowledged write.
 */
public final class DrbdTransitions {
    private static final int OWNER_SCORE = 100;
    private static final int OTHER_SCORE = 50;

    private DrbdTransitions() {}

    /** Lets a node become primary. Returns nothing if its copy is outdated. */
    public static Optional<DrbdVolume> claim(DrbdVolume volume, String node) {
        return volume.isOutdated(node)
                ? Optional.empty()
                : Optional.of(volume.with(node, volume.outdated(), volume.forced()));
    }

    /**
     * Answers a node's fence handler, and returns nothing if the node must not write. The result
     * must be committed even if it equals the argument: the caller's view may be old, and a command
     * that clears the record may still be on its way.
     */
    public static Optional<DrbdVolume> writeAlone(DrbdVolume volume, String node, long nowMs) {
        return volume.owner().equals(node) && !volume.isOutdated(node)
                ? Optional.of(outdate(volume, volume.peer(node), nowMs))
                : Optional.empty();
    }

    /**
     * Applies a node's report. The device must have been examined after {@code volume} was read,
     * and the result is valid only as the direct successor of that version.
     */
    public static DrbdVolume observe(
            DrbdVolume volume, String node, CopyReport report, long nowMs) {
        DrbdVolume reported = volume.withReport(node, report);
        DeviceState device = report.device();
        boolean isOwner = volume.owner().equals(node);
        if (device.isInSync()) {
            // The other node may not have noticed yet that the owner has gone on without it.
            return isOwner ? reported.with(node, Optional.empty(), false) : reported;
        }
        if (!isOwner && !device.isPrimary()) {
            return reported;
        }
        if (device.disk() == Disk.UP_TO_DATE && device.peerDisk().isBehind()) {
            return outdate(reported, volume.peer(node), nowMs);
        }
        return device.disk().isBehind() && device.peerDisk() == Disk.UP_TO_DATE
                ? outdate(reported, node, nowMs)
                : reported;
    }

    /** Makes a node's copy the valid one, as an administrator has decided. Writes may be lost. */
    public static DrbdVolume keep(DrbdVolume volume, String node, long nowMs) {
        return volume.isOutdated(volume.peer(node))
                ? volume.with(node, volume.outdated(), true)
                : volume.with(node, Optional.of(new Outdated(volume.peer(node), nowMs)), true);
    }

    /** Prepares to overwrite a node's copy. Returns nothing if it is the only current one. */
    public static Optional<DrbdVolume> discard(DrbdVolume volume, String node, long nowMs) {
        return volume.isOutdated(volume.peer(node))
                ? Optional.empty()
                : Optional.of(outdate(volume, node, nowMs));
    }

    /**
     * Marks a node's copy as outdated. An existing record stays, so that its time is that of the
     * first write that the copy lacks.
     */
    private static DrbdVolume outdate(DrbdVolume volume, String node, long nowMs) {
        return volume.outdated().isPresent()
                ? volume
                : volume.with(volume.owner(), Optional.of(new Outdated(node, nowMs)), false);
    }

    /**
     * Returns a node's promotion score, or nothing if it must not be primary. The owner is
     * preferred, so that a node that returns does not take the service back.
     */
    public static OptionalInt score(DrbdVolume volume, String node, DeviceState device) {
        boolean usable =
                device.isPrimary()
                        || device.disk() == Disk.UP_TO_DATE
                        || device.disk() == Disk.CONSISTENT
                        || needsForce(volume, node, device);
        return usable && !volume.isOutdated(node)
                ? OptionalInt.of(volume.owner().equals(node) ? OWNER_SCORE : OTHER_SCORE)
                : OptionalInt.empty();
    }

    /** Returns whether a promotion has to override DRBD's own mark that the disk is outdated. */
    public static boolean needsForce(DrbdVolume volume, String node, DeviceState device) {
        return volume.forced()
                && volume.owner().equals(node)
                && device.disk() == Disk.OUTDATED
                && !device.isConnected();
    }
}
