package io.aplomb.storage.volume;

import java.util.List;
import java.util.Set;

/**
 * What a server has found about one of its bricks. Each of the server's loops replaces only the
 * {@link Part}s that it examines. Immutable.
 *
 * @param brick the {@linkplain Brick#name name} of the brick
 */
public record BrickReport(
        String brick,
        Condition condition,
        Space space,
        Heals heals,
        Comparison comparison,
        DiskFault diskFault,
        StaleCopies stale,
        Fill fill) {
    /** The result of one kind of examination. */
    public sealed interface Part
            permits Condition, Space, Heals, Comparison, DiskFault, StaleCopies, Fill {}

    /**
     * The brick's directory and process.
     *
     * @param protections those that are in force
     */
    public record Condition(BrickState state, Set<Protection> protections) implements Part {
        /** Copies the set. */
        public Condition {
            protections = Set.copyOf(protections);
        }
    }

    /**
     * The use of the brick's file system.
     *
     * @param sizeBytes 0 if it is unknown
     * @param inodesPercent the used part of the inodes
     */
    public record Space(long sizeBytes, long freeBytes, int inodesPercent) implements Part {
        /** The use from which a brick counts as nearly full. Gluster refuses writes at 99 %. */
        static final int FULL_PERCENT = 95;

        /** Returns the used part of the space or of the inodes, whichever is greater. */
        long usedPercent() {
            return Math.max(
                    inodesPercent, sizeBytes == 0 ? 0 : 100 * (sizeBytes - freeBytes) / sizeBytes);
        }

        /** Returns whether the {@link #usedPercent} is that of the inodes. */
        boolean isLimitedByInodes() {
            return inodesPercent == usedPercent() && inodesPercent > 0;
        }
    }

    /**
     * The changes of this brick that another is known to lack.
     *
     * @param pending the number of such files and directories
     * @param splitFiles the first few that are in split brain
     * @param stalledFiles the first few, if healing makes no progress
     * @param secondsLeft the estimated time to heal them; 0 if it is unknown
     */
    public record Heals(
            long pending, List<String> splitFiles, List<String> stalledFiles, long secondsLeft)
            implements Part {
        /** Enough to recognize the problem. The reports are replicated, and appear in alerts. */
        private static final int MAX_FILES = 5;

        /** Copies the beginnings of the lists. The details end when nothing is pending. */
        public Heals {
            int limit = pending == 0 ? 0 : MAX_FILES;
            splitFiles = splitFiles.stream().sorted().limit(limit).toList();
            stalledFiles = stalledFiles.stream().sorted().limit(limit).toList();
            secondsLeft = pending == 0 ? 0 : secondsLeft;
        }

        /** Returns heals that have only been counted. */
        public static Heals of(long pending) {
            return new Heals(pending, List.of(), List.of(), 0);
        }

        /** Returns whether files are in split brain or stalled. */
        boolean areBlocked() {
            return !splitFiles.isEmpty() || !stalledFiles.isEmpty();
        }
    }

    /** The comparison with the other bricks, which finds changes that Gluster has not recorded. */
    public enum Comparison implements Part {
        NOT_DUE,
        /** Another copy has been absent, and may lack changes of this brick. */
        DUE
    }

    /**
     * The online bricks that lack changes of this one. They are examined only while a brick of the
     * set is offline.
     *
     * @param bricks their names
     */
    public record StaleCopies(Set<String> bricks) implements Part {
        /** Copies the set. */
        public StaleCopies {
            bricks = Set.copyOf(bricks);
        }
    }

    /** The progress of the brick's {@link Filling}, during which it is stopped. */
    public record Fill(boolean active, long receivedBytes) implements Part {
        public static final Fill NONE = new Fill(false, 0);
    }

    /** Returns the report of a brick of which only the state is known. */
    public static BrickReport of(Brick brick, BrickState state) {
        return new BrickReport(
                brick.name(),
                new Condition(state, Set.of()),
                new Space(0, 0, 0),
                Heals.of(0),
                Comparison.NOT_DUE,
                DiskFault.UNKNOWN,
                new StaleCopies(Set.of()),
                Fill.NONE);
    }

    /** Returns a copy in which some parts are replaced. */
    public BrickReport with(Part... parts) {
        BrickReport result = this;
        for (Part part : parts) {
            result =
                    new BrickReport(
                            brick,
                            part instanceof Condition it ? it : result.condition,
                            part instanceof Space it ? it : result.space,
                            part instanceof Heals it ? it : result.heals,
                            part instanceof Comparison it ? it : result.comparison,
                            part instanceof DiskFault it ? it : result.diskFault,
                            part instanceof StaleCopies it ? it : result.stale,
                            part instanceof Fill it ? it : result.fill);
        }
        return result;
    }

    /** Returns the state of its directory and process. */
    public BrickState state() {
        return condition.state;
    }

    /** Returns whether the brick is stopped because it is being filled. */
    public boolean isFilling() {
        return fill.active && state() != BrickState.ONLINE;
    }

    /** Returns whether the brick serves. */
    public boolean isOnline() {
        return state() == BrickState.ONLINE && !diskFault.isPresent();
    }

    boolean has(Protection protection) {
        return condition.protections.contains(protection);
    }

    /** Returns whether another brick lacks changes of this one, or may do so. */
    public boolean mayHaveChanges() {
        return heals.pending > 0 || comparison == Comparison.DUE;
    }

    /** Returns the pending heals as users see them: at least 1 while there may be any. */
    public long displayedHeals() {
        return mayHaveChanges() ? Math.max(1, heals.pending) : 0;
    }

    /** Returns whether the reports lead to the same diagnosis. Their statistics may differ. */
    boolean hasSameCondition(BrickReport other) {
        return condition.equals(other.condition)
                && comparison == other.comparison
                && fill.active == other.fill.active
                && (heals.pending > 0) == (other.heals.pending > 0)
                && heals.splitFiles.equals(other.heals.splitFiles)
                && heals.stalledFiles.equals(other.heals.stalledFiles);
    }

    /** Returns whether the file system is full, or nearly. */
    public boolean isFull() {
        return space.usedPercent() >= Space.FULL_PERCENT;
    }
}
