package io.aplomb.storage.volume;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The timers with which a server supervises one brick: when it counts as unconnected, when it is
 * restarted, and when its heals count as stalled. Times are from a monotonic clock. Not
 * thread-safe.
 */
public final class BrickWatch {
    /** The self-heal daemons connect to a running brick within 3 s. */
    static final long UNCONNECTED_MS = 20_000;

    /** A glusterd that has just started needs this long to start its bricks itself. */
    static final long RESTART_DELAY_MS = 3_000;

    /** The delay doubles up to this, because a start takes a lock on all servers. */
    static final long MAX_RESTART_DELAY_MS = 60_000;

    /** How long heals may not advance before they are examined, which reads all of them. */
    static final long EXAMINE_MS = 5_000;

    /** Leaves time for the alert to be sent within a minute. */
    static final long STALLED_MS = 30_000;

    /** The increase of the pending heals from which its rate is computed. */
    private static final long RISE_STEP = 20;

    /** Gluster takes less than this to find a file that an empty brick lacks. */
    private static final long FIND_MS = 100;

    /** Clients can also cause a fast rise while healing is blocked, so it counts only this long. */
    private static final long MAX_RISE_MS = 15 * 60_000;

    /** How often statistics are committed that change nothing in the diagnosis. */
    static final long STATISTICS_MS = 10_000;

    /**
     * How far the use of a full brick must fall for a commit, so that its alert is not repeated.
     */
    static final long FULL_MARGIN_PERCENT = 3;

    private final Map<String, Long> smallestDifferences = new HashMap<>();
    private final Map<String, Long> deletedDueMs = new HashMap<>();
    private List<String> lastSplit = List.of();
    private HealProgress heals = new HealProgress();
    private long connectedMs;
    private long restartAtMs;
    private long restartDelayMs = RESTART_DELAY_MS;
    private long pending;
    private long progressMs;
    private long fellMs;
    private long stepCount;
    private long stepMs;
    private long examinedMs;
    private long reportedMs;

    /** Starts the timers. */
    public BrickWatch(long nowMs) {
        connectedMs = nowMs;
        restartAtMs = nowMs + RESTART_DELAY_MS;
        progressMs = nowMs;
        fellMs = nowMs;
        stepMs = nowMs;
        examinedMs = nowMs;
        reportedMs = nowMs;
    }

    /**
     * Records an observation, and returns the brick's state.
     *
     * @param found the state of its directory and process, without regard to connections
     */
    public BrickState observe(BrickState found, boolean connected, long nowMs) {
        if (found != BrickState.ONLINE || connected) {
            connectedMs = nowMs;
        }
        if (found != BrickState.STOPPED && (found != BrickState.ONLINE || connected)) {
            restartDelayMs = RESTART_DELAY_MS;
            restartAtMs = nowMs + RESTART_DELAY_MS;
        }
        return nowMs - connectedMs >= UNCONNECTED_MS ? BrickState.UNCONNECTED : found;
    }

    /** Returns whether to restart the brick now, and if so, postpones the next attempt. */
    public boolean takeRestart(BrickState state, long nowMs) {
        boolean down = state == BrickState.STOPPED || state == BrickState.UNCONNECTED;
        if (!down || nowMs < restartAtMs) {
            return false;
        }
        restartDelayMs = Math.min(2 * restartDelayMs, MAX_RESTART_DELAY_MS);
        restartAtMs = nowMs + restartDelayMs;
        connectedMs = nowMs;
        return true;
    }

    /**
     * Records the number of pending heals, and returns whether to examine them now. A fast rise
     * counts as progress: Gluster is then finding the files of an empty brick, and an examination,
     * which reads all of them three times, would slow it down.
     *
     * @param count those of the whole replica set; 0 if this brick has none
     * @param possible whether all bricks of the replica set are online
     */
    public boolean takeExamination(long count, boolean possible, long nowMs) {
        if (count == 0 || count < pending || !possible) {
            progressMs = nowMs;
            fellMs = nowMs;
            stepCount = count;
            stepMs = nowMs;
        } else if (count >= stepCount + RISE_STEP) {
            if (nowMs - stepMs <= (count - stepCount) * FIND_MS && nowMs - fellMs < MAX_RISE_MS) {
                progressMs = nowMs;
            }
            stepCount = count;
            stepMs = nowMs;
        }
        pending = count;
        if (count == 0 || !possible) {
            lastSplit = List.of();
        }
        return nowMs - Math.max(progressMs, examinedMs) >= EXAMINE_MS;
    }

    /**
     * Records the files that an examination has found in split brain, and returns those that the
     * previous one has found too, or that are already reported. Gluster lists the bricks one after
     * the other, so a file that is being replaced can seem to be split once.
     */
    public List<String> takeSplit(List<String> found, List<String> reported) {
        List<String> before = lastSplit;
        lastSplit = List.copyOf(found);
        return found.stream()
                .filter(path -> before.contains(path) || reported.contains(path))
                .toList();
    }

    /**
     * Records by how many names the copies of some directories differ, and returns whether one of
     * them differs less than ever. Gluster first creates all names of a directory, and the number
     * of pending heals does not fall meanwhile. What clients create appears in all copies, and so
     * does not count.
     *
     * @param differences by any text that identifies the directory and the other brick
     */
    public boolean takeDifferences(Map<String, Long> differences) {
        smallestDifferences.keySet().retainAll(differences.keySet());
        boolean smaller = false;
        for (Map.Entry<String, Long> each : differences.entrySet()) {
            long difference = each.getValue();
            smaller |= difference < smallestDifferences.getOrDefault(each.getKey(), difference);
            smallestDifferences.merge(each.getKey(), difference, Math::min);
        }
        return smaller;
    }

    /**
     * Records the brick's own pending heals, and returns their time left, or 0 if it is unknown.
     */
    public long takeSecondsLeft(long count, long nowMs) {
        if (count == 0) {
            heals = new HealProgress();
        }
        heals.observe(count, nowMs);
        return heals.secondsLeft(nowMs);
    }

    /**
     * Records the deleted files that are still open, and returns whether one of them has now been
     * so for {@link #EXAMINE_MS}. It returns true only once for a file.
     */
    public boolean takeDeletedFiles(Set<String> files, long nowMs) {
        deletedDueMs.keySet().retainAll(files);
        files.forEach(file -> deletedDueMs.putIfAbsent(file, nowMs + EXAMINE_MS));
        boolean due = deletedDueMs.values().stream().anyMatch(dueMs -> dueMs <= nowMs);
        if (due) {
            deletedDueMs.replaceAll((_, _) -> Long.MAX_VALUE);
        }
        return due;
    }

    /** Records progress that the number of pending heals does not show. */
    public void advanced(long nowMs) {
        progressMs = nowMs;
    }

    /** Records the end of an examination, and so postpones the next. */
    public void examined(long nowMs) {
        examinedMs = nowMs;
    }

    /** Returns whether the heals had made no progress for too long at a time. */
    public boolean isStalled(long timeMs) {
        return timeMs - progressMs >= STALLED_MS;
    }

    /** Returns whether a report is worth a commit now. */
    public boolean takeReport(BrickReport committed, BrickReport fresh, long nowMs) {
        boolean barelyBelowFull =
                committed.isFull()
                        && !fresh.isFull()
                        && fresh.space().usedPercent()
                                > BrickReport.Space.FULL_PERCENT - FULL_MARGIN_PERCENT;
        boolean statistics =
                committed.heals().pending() != fresh.heals().pending()
                        || !committed.fill().equals(fresh.fill())
                        || committed.space().sizeBytes() != fresh.space().sizeBytes()
                        || (committed.space().usedPercent() != fresh.space().usedPercent()
                                && !barelyBelowFull);
        if (committed.hasSameCondition(fresh)
                && !(statistics && nowMs - reportedMs >= STATISTICS_MS)) {
            return false;
        }
        reportedMs = nowMs;
        return true;
    }
}
