package io.aplomb.storage.volume;

import java.util.List;
import java.util.Set;

/**
 * What a server has observed of one of its bricks. Immutable.
 *
 * @param brick the {@linkplain Brick#name name} of the brick
 * @param pending the number of files and directories with changes that another brick lacks
 * @param splitFiles the first few files that are in split brain
 * @param stalledFiles the first few pending files, if healing makes no progress
 * @param protections those that are in force
 * @param healSecondsLeft the estimated time for the pending heals; 0 if it is unknown
 * @param inodesPercent the used part of the file system's inodes
 * @param staleBricks the names of the online bricks that lack changes of this one; examined only
 *     while a brick of the set is offline
 */
public record BrickReport(
        String brick,
        BrickState state,
        long pending,
        long sizeBytes,
        long freeBytes,
        List<String> splitFiles,
        List<String> stalledFiles,
        Set<Protection> protections,
        DiskFault diskFault,
        long healSecondsLeft,
        int inodesPercent,
        Set<String> staleBricks) {
    /** The use from which a brick counts as nearly full. Gluster refuses writes at 99 %. */
    static final int FULL_PERCENT = 95;

    /** Enough to recognize the problem. The reports are replicated, and appear in alerts. */
    private static final int MAX_FILES = 5;

    /** Copies the beginnings of the lists. */
    public BrickReport {
        splitFiles = splitFiles.stream().sorted().limit(MAX_FILES).toList();
        stalledFiles = stalledFiles.stream().sorted().limit(MAX_FILES).toList();
        protections = Set.copyOf(protections);
        // The JSON of 1.0.0-rc2 lacks this field.
        staleBricks = staleBricks == null ? Set.of() : Set.copyOf(staleBricks);
    }

    /** Returns the report of a brick whose files cannot be examined. */
    public static BrickReport of(Brick brick, BrickState state) {
        return new BrickReport(
                brick.name(),
                state,
                0,
                0,
                0,
                List.of(),
                List.of(),
                Set.of(),
                DiskFault.UNKNOWN,
                0,
                0,
                Set.of());
    }

    /** Returns a copy with another state. */
    public BrickReport withState(BrickState changed) {
        return new BrickReport(
                brick,
                changed,
                pending,
                sizeBytes,
                freeBytes,
                splitFiles,
                stalledFiles,
                protections,
                diskFault,
                healSecondsLeft,
                inodesPercent,
                staleBricks);
    }

    /** Returns a copy that includes heals of which Gluster has no record. */
    public BrickReport withPendingAtLeast(long count) {
        return new BrickReport(
                brick,
                state,
                Math.max(pending, count),
                sizeBytes,
                freeBytes,
                splitFiles,
                stalledFiles,
                protections,
                diskFault,
                healSecondsLeft,
                inodesPercent,
                staleBricks);
    }

    /** Returns a copy with other protections. */
    public BrickReport withProtections(Set<Protection> changed) {
        return new BrickReport(
                brick,
                state,
                pending,
                sizeBytes,
                freeBytes,
                splitFiles,
                stalledFiles,
                changed,
                diskFault,
                healSecondsLeft,
                inodesPercent,
                staleBricks);
    }

    /** Returns a copy with another verdict on the disk. */
    public BrickReport withDiskFault(DiskFault changed) {
        return new BrickReport(
                brick,
                state,
                pending,
                sizeBytes,
                freeBytes,
                splitFiles,
                stalledFiles,
                protections,
                changed,
                healSecondsLeft,
                inodesPercent,
                staleBricks);
    }

    /** Returns a copy with the files that block healing. There are none if nothing is pending. */
    public BrickReport withFiles(List<String> split, List<String> stalled) {
        return pending == 0
                ? this
                : new BrickReport(
                        brick,
                        state,
                        pending,
                        sizeBytes,
                        freeBytes,
                        split,
                        stalled,
                        protections,
                        diskFault,
                        healSecondsLeft,
                        inodesPercent,
                        staleBricks);
    }

    /** Returns a copy with other stale bricks. */
    public BrickReport withStaleBricks(Set<String> changed) {
        return new BrickReport(
                brick,
                state,
                pending,
                sizeBytes,
                freeBytes,
                splitFiles,
                stalledFiles,
                protections,
                diskFault,
                healSecondsLeft,
                inodesPercent,
                changed);
    }

    /** Returns a copy with another estimate. There is none if nothing is pending. */
    public BrickReport withHealSecondsLeft(long seconds) {
        return new BrickReport(
                brick,
                state,
                pending,
                sizeBytes,
                freeBytes,
                splitFiles,
                stalledFiles,
                protections,
                diskFault,
                pending == 0 ? 0 : seconds,
                inodesPercent,
                staleBricks);
    }

    /** Returns whether the brick serves. */
    public boolean isOnline() {
        return state == BrickState.ONLINE && !diskFault.isPresent();
    }

    /** Returns whether the reports lead to the same diagnosis. Their statistics may differ. */
    boolean hasSameCondition(BrickReport other) {
        return state == other.state
                && (pending > 0) == (other.pending > 0)
                && protections.equals(other.protections)
                && splitFiles.equals(other.splitFiles)
                && stalledFiles.equals(other.stalledFiles);
    }

    /** Returns whether the file system is full, or nearly. */
    public boolean isFull() {
        return usedPercent() >= FULL_PERCENT;
    }

    /**
     * Returns the used part of the file system's space or inodes, whichever is greater, in percent.
     */
    long usedPercent() {
        return Math.max(
                inodesPercent, sizeBytes == 0 ? 0 : 100 * (sizeBytes - freeBytes) / sizeBytes);
    }

    /** Describes the {@link #usedPercent}, as the end of a sentence about the brick. */
    String describeUse() {
        return inodesPercent == usedPercent() && inodesPercent > 0
                ? "has used %d %% of its inodes".formatted(inodesPercent)
                : "is %d %% full".formatted(usedPercent());
    }
}
