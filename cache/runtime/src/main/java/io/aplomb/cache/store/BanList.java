package io.aplomb.cache.store;

import io.aplomb.cache.ban.Ban;
import io.aplomb.http.HttpHead;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The bans of a store that some object has not been tested against. An object is tested when a
 * request finds it and by {@link Store#sweepBans}, each time only against the bans added since its
 * last test. Thread-safe.
 */
final class BanList {
    /**
     * Bounds the memory of the list and the work of one lookup. Beyond it the oldest ban is
     * dropped, and the objects not yet tested against it count as banned.
     */
    static final int MAX_BANS = 4096;

    /**
     * @param entries in the order of their numbers
     * @param newest the number of the last ban added
     * @param dropped the number of the last ban dropped for lack of space
     */
    private record Snapshot(List<PendingBan> entries, long newest, long dropped) {}

    private volatile Snapshot current = new Snapshot(List.of(), 0, 0);

    private final @Nullable Persistence persistence;

    BanList(@Nullable Persistence persistence) {
        this.persistence = persistence;
    }

    synchronized void restore(Persistence.Contents saved) {
        current = new Snapshot(saved.bans(), saved.newestBan(), saved.droppedBan());
    }

    long newest() {
        return current.newest();
    }

    List<PendingBan> bans() {
        return Collections.unmodifiableList(current.entries());
    }

    synchronized void add(Ban ban, long nowMs) {
        List<PendingBan> entries = new ArrayList<>(current.entries());
        // The new ban covers the objects of an equal one, unless it refers to the time.
        if (!ban.toString().contains("obj.ttl") && !ban.toString().contains("obj.age")) {
            entries.removeIf(entry -> entry.ban().equals(ban));
        }
        entries.add(new PendingBan(current.newest() + 1, ban, nowMs));
        long dropped =
                entries.size() > MAX_BANS ? entries.removeFirst().number() : current.dropped();
        if (persistence != null) {
            persistence.addBan(entries.getLast(), dropped);
            persistence.retainBans(entries);
        }
        current = new Snapshot(entries, current.newest() + 1, dropped);
    }

    /** Removes the bans up to a number, against which every object has been tested. */
    synchronized void retire(long number) {
        List<PendingBan> entries =
                current.entries().stream().filter(entry -> entry.number() > number).toList();
        current = new Snapshot(entries, current.newest(), current.dropped());
        if (persistence != null) {
            persistence.retainBans(entries);
        }
    }

    /**
     * Tests an object against the bans that are new to it.
     *
     * @param request the request that found it, or null to test only what does not depend on one
     */
    boolean isBanned(CachedObject object, @Nullable HttpHead request) {
        Snapshot snapshot = current;
        long cleared = object.clearedBan;
        if (cleared >= snapshot.newest()) {
            return false;
        } else if (cleared < snapshot.dropped()) {
            return true;
        }
        long nowCleared = snapshot.newest();
        for (PendingBan entry : snapshot.entries().reversed()) {
            if (entry.number() <= cleared) {
                break;
            }
            if (entry.ban()
                    .matches(
                            new Ban.Subject(
                                    object.head(), object.lifetime(), request, entry.addedMs()))) {
                if (request != null || !entry.ban().needsRequest()) {
                    // Keeps it banned for a lookup that found it just before the ban was retired.
                    object.clearedBan = -1;
                    return true;
                }
                nowCleared = entry.number() - 1;
            }
        }
        // A concurrent test may overwrite a higher number, which only repeats some work.
        object.clearedBan = nowCleared;
        return false;
    }
}
