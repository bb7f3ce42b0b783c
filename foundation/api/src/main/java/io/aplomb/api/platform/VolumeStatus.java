package io.aplomb.api.platform;

import io.aplomb.base.text.Amounts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Immutable status of a replicated volume.
 *
 * @param layout the kind of replication, such as {@code 2 copies and an arbiter}
 * @param directory the mount point; empty if the cluster does not mount the volume
 * @param mountedOn the nodes on which the cluster has mounted it
 * @param resync the running resynchronization of a DRBD volume, if any
 * @param secondsLeft the estimated time for the pending heals or the resynchronization; 0 if there
 *     are none, or it is unknown
 */
public record VolumeStatus(
        String name,
        String engine,
        VolumeState state,
        String layout,
        String directory,
        List<String> mountedOn,
        List<BrickStatus> bricks,
        List<VolumeProblem> problems,
        @Nullable Resync resync,
        long secondsLeft) {
    /** Copies the lists. */
    public VolumeStatus {
        mountedOn = List.copyOf(mountedOn);
        bricks = List.copyOf(bricks);
        problems = List.copyOf(problems);
    }

    /** Creates the status of a volume without a resynchronization. */
    public VolumeStatus(
            String name,
            String engine,
            VolumeState state,
            String layout,
            String directory,
            List<String> mountedOn,
            List<BrickStatus> bricks,
            List<VolumeProblem> problems) {
        this(name, engine, state, layout, directory, mountedOn, bricks, problems, null, 0);
    }

    /** Returns the estimate as the end of a sentence, or an empty text if there is none. */
    public String timeLeftText() {
        return secondsLeft == 0 ? "" : ", about %s left".formatted(Amounts.time(secondsLeft));
    }

    /**
     * The progress of a resynchronization.
     *
     * @param sizeBytes the size of the device
     */
    public record Resync(long remainingBytes, long sizeBytes, long bytesPerSecond) {
        /** Returns the time left at the present rate, or 0 if nothing is being copied. */
        public long secondsLeft() {
            return bytesPerSecond == 0 ? 0 : Math.ceilDiv(remainingBytes, bytesPerSecond);
        }

        /** Returns the share of the device that is equal on both nodes. */
        public long percent() {
            return 100 * (sizeBytes - remainingBytes) / Math.max(1, sizeBytes);
        }
    }

    /**
     * Status of one server's copy of a part of the volume.
     *
     * @param set the number of the replica set, from 1; the bricks of a set hold the same files
     * @param arbiter whether it holds only names and attributes
     * @param pendingHeals the files and directories with changes that another brick lacks
     * @param sizeBytes the size of its file system; 0 if unknown
     * @param filledBytes what it has received, while it is filled from another copy
     */
    public record BrickStatus(
            int set,
            String node,
            String path,
            boolean arbiter,
            CopyState state,
            long pendingHeals,
            long sizeBytes,
            long freeBytes,
            long filledBytes) {
        /** Creates the status of a copy that is not being filled. */
        public BrickStatus(
                int set,
                String node,
                String path,
                boolean arbiter,
                CopyState state,
                long pendingHeals,
                long sizeBytes,
                long freeBytes) {
            this(set, node, path, arbiter, state, pendingHeals, sizeBytes, freeBytes, 0);
        }
    }

    /** The state of a volume. */
    public enum VolumeState implements StatusValue {
        HEALTHY,
        HEALING,
        DEGRADED,
        SPLIT_BRAIN,
        UNAVAILABLE,
        STOPPED,
        /** A DRBD resource that was found in a file, and that the cluster does not manage. */
        UNMANAGED;

        @Override
        public String toString() {
            return StatusValue.label(this);
        }
    }

    /** The state of a brick. The last four replace the first two for DRBD. */
    public enum CopyState implements StatusValue {
        ONLINE,
        UNCONNECTED,
        STOPPED,
        NO_DISK,
        UNKNOWN,
        PRIMARY,
        SECONDARY,
        SYNCING,
        OUTDATED;

        @Override
        public String toString() {
            return StatusValue.label(this);
        }
    }
}
