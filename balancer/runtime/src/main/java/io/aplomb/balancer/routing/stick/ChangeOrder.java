package io.aplomb.balancer.routing.stick;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * In what order the entries of a table changed, for those who tell other machines of them.
 *
 * <p>An entry has one number, that of its last change. Changes made here count from 1; what was
 * learnt from another machine stands before all of them, as it is news to nobody. An entry that
 * changes again before anybody was told keeps its number, so counting costs next to nothing while
 * nobody listens.
 *
 * <p>Under the table's lock.
 */
final class ChangeOrder {

    /** Before everything. */
    static final long BEGINNING = Long.MIN_VALUE;

    private final TreeMap<Long, StickEntry> entries = new TreeMap<>();
    private long latestLearnt = BEGINNING;
    private long latest;
    private long latestTold;

    /** The number of the last change made here, 0 if there was none. */
    long latest() {
        return latest;
    }

    /**
     * Notes a change made here.
     *
     * @return true if it is to be told, false if the entry was about to be told anyway
     */
    boolean changed(StickEntry entry) {
        if (entry.changeNumber() > latestTold) {
            return false;
        }
        latest++;
        move(entry, latest);
        return true;
    }

    /**
     * Notes an entry another machine told of; a change made here that is still to be told stays.
     */
    void learnt(StickEntry entry) {
        if (entry.changeNumber() == BEGINNING) {
            latestLearnt++;
            move(entry, latestLearnt);
        }
    }

    void forget(StickEntry entry) {
        entries.remove(entry.changeNumber());
    }

    /** Entries with numbers above the first and up to the second one, in order, now told. */
    List<StickEntry> told(long after, long upTo, int limit) {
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
            latestTold = Math.max(latestTold, each.getKey());
        }
        return found;
    }

    private void move(StickEntry entry, long number) {
        entries.remove(entry.changeNumber());
        entry.changeNumber(number);
        entries.put(number, entry);
    }
}
