package io.aplomb.balancer.routing.stick;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Index of a table's entries in order of change, used for replication to peers.
 *
 * <p>Each entry has the number of its last change. Local changes count up from 1. Entries received
 * from peers sort before all of them, because they need not be sent on. An entry that changes again
 * before it was sent keeps its number, so tracking is nearly free while no peer is connected.
 *
 * <p>Guarded by the table's lock.
 */
final class ChangeOrder {

    /** Sorts before every change number. */
    static final long START = Long.MIN_VALUE;

    private final TreeMap<Long, StickEntry> entries = new TreeMap<>();
    private long latestReceived = START;
    private long latest;
    private long latestSent;

    /** Returns the number of the last local change, or 0 if there was none. */
    long latest() {
        return latest;
    }

    /**
     * Records a local change.
     *
     * @return true if the entry became pending, false if it already was
     */
    boolean changed(StickEntry entry) {
        if (entry.changeNumber() > latestSent) {
            return false;
        }
        latest++;
        move(entry, latest);
        return true;
    }

    /** Records an entry received from a peer. A pending local change keeps its number. */
    void received(StickEntry entry) {
        if (entry.changeNumber() == START) {
            latestReceived++;
            move(entry, latestReceived);
        }
    }

    void remove(StickEntry entry) {
        entries.remove(entry.changeNumber());
    }

    /**
     * Returns, in order, the entries numbered above {@code after} and up to {@code upTo}, and marks
     * them as sent.
     */
    List<StickEntry> takeChanges(long after, long upTo, int limit) {
        List<StickEntry> found = new ArrayList<>();
        if (after >= upTo) {
            return found;
        }
        for (Map.Entry<Long, StickEntry> each :
                entries.subMap(after, false, upTo, true).entrySet()) {
            if (found.size() == limit) {
                break;
            }
            found.add(each.getValue());
            if (each.getKey() > 0) {
                each.getValue().announcedBy("");
            }
            latestSent = Math.max(latestSent, each.getKey());
        }
        return found;
    }

    private void move(StickEntry entry, long number) {
        entries.remove(entry.changeNumber());
        entry.changeNumber(number);
        entries.put(number, entry);
    }
}
