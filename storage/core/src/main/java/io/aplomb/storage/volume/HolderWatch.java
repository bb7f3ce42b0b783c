package io.aplomb.storage.volume;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The decision whether a program must be restarted, so that it opens its shared files again. Not
 * thread-safe.
 *
 * <p>A brick that has been away has forgotten its locks, and a client does not reopen a locked file
 * there. The holder goes on with the other bricks. Its writes then keep a heal pending, and the
 * loss of one more brick ends its lock. It is therefore restarted once all bricks are back, if it
 * still has a file open that was locked during the absence.
 *
 * @param <F> identifies an open file
 */
public final class HolderWatch<F> {
    /** The time by which a failure, or an open file, has proved to be more than a moment's. */
    static final long LASTING_MS = 3_000;

    /** The reason for a restart. */
    public enum Reason {
        /** A file gives errors, and will go on doing so. */
        BROKEN,
        /** The program uses a mount that has been replaced. */
        OUTDATED_MOUNT,
        /** A brick has forgotten a lock of the program. */
        FORGOTTEN_LOCK
    }

    private final Set<F> locked = new HashSet<>();
    private final Map<Reason, Long> sinceMs = new HashMap<>();

    /**
     * Follows the open files.
     *
     * @param complete whether all bricks are online, and the client has had the time to reach them
     * @param isLocked asks the bricks; it is used only while they are not complete
     */
    public void observeFiles(Set<F> open, boolean complete, Predicate<F> isLocked, long nowMs) {
        locked.retainAll(open);
        if (!complete) {
            open.stream()
                    .filter(file -> !locked.contains(file) && isLocked.test(file))
                    .forEach(locked::add);
        }
        observe(Reason.FORGOTTEN_LOCK, complete && !locked.isEmpty(), nowMs);
    }

    /** Follows whether a reason applies. */
    public void observe(Reason reason, boolean applies, long nowMs) {
        if (applies) {
            sinceMs.putIfAbsent(reason, nowMs);
        } else {
            sinceMs.remove(reason);
        }
    }

    /** Returns whether a reason applies, even if it has not lasted yet. */
    public boolean isSuspect() {
        return !sinceMs.isEmpty();
    }

    /** Returns the most urgent reason that has lasted, and for a further time. */
    public Optional<Reason> due(long furtherMs, long nowMs) {
        return sinceMs.entrySet().stream()
                .filter(each -> nowMs - each.getValue() >= LASTING_MS + furtherMs)
                .map(Map.Entry::getKey)
                .sorted()
                .findFirst();
    }
}
