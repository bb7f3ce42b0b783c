package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.expr.facts.StickTables;
import io.aplomb.balancer.expr.facts.TableDataType;
import io.aplomb.balancer.expr.facts.TableEntry;
import io.aplomb.balancer.expr.facts.TableView;
import io.aplomb.balancer.expr.facts.TrackedCounter;
import io.aplomb.balancer.expr.value.Value;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * What the slots {@code sc0}, {@code sc1} ... of a stream track (manual 4.2 "tcp-request
 * connection", track-sc). A slot filled before the first request is kept for the connection, one
 * filled by the rules of a request until that request's end; a filled slot is not filled again.
 */
public final class TrackedCounters implements StickTables {

    /** As many as there are without {@code tune.stick-counters}; others are made when used. */
    private static final int USUAL_SLOTS = 3;

    private final StreamWorld world;
    private @Nullable Slot[] slots = new Slot[USUAL_SLOTS];
    private boolean requestCounted;

    /** What the response's status counts as, null for nothing. */
    private @Nullable TableDataType outcome;

    TrackedCounters(StreamWorld world) {
        this.world = world;
    }

    /** The kind of rule that begins to track. */
    public enum Origin {
        /** {@code tcp-request connection} and {@code session}: it lasts for the connection. */
        SESSION,
        /** {@code tcp-request content}: a request counts once these rules have let it pass. */
        CONTENT,
        HTTP
    }

    /** Who ends the tracking. */
    private enum Owner {
        REQUEST,
        /**
         * The request, in the content rules of its backend: the frontend has counted it already.
         */
        BACKEND,
        SESSION,
        /** The connection, of which this stream is one of several. */
        CARRIER
    }

    private record Slot(Value key, TrackingTable table, TableEntry entry, Owner owner)
            implements TrackedCounter {
        void release() {
            table.count(entry, TableDataType.CONN_CUR, -1);
            table.release(entry);
        }
    }

    /** What the connection tracks counts this stream's requests too. */
    void shareSession(TrackedCounters carrier) {
        slots = new Slot[carrier.slots.length];
        for (int i = 0; i < slots.length; i++) {
            Slot slot = carrier.slots[i];
            slots[i] =
                    slot == null ? null : new Slot(slot.key, slot.table, slot.entry, Owner.CARRIER);
        }
    }

    /** Goes on tracking what another stream did, which then tracks nothing. */
    void takeOver(TrackedCounters former) {
        slots = former.slots;
        former.slots = new Slot[0];
        for (int i = 0; i < slots.length; i++) {
            Slot slot = slots[i];
            slots[i] = slot == null ? null : inPresentTable(slot);
        }
    }

    /** A reload that changes a table makes a new one, with all counters but {@code conn_cur}. */
    private @Nullable Slot inPresentTable(Slot slot) {
        TrackingTable table = world.table(slot.table.name());
        if (table == slot.table) {
            return slot;
        }
        slot.release();
        TableEntry entry = table == null ? null : table.track(slot.key);
        if (table == null || entry == null) {
            return null;
        }
        table.count(entry, TableDataType.CONN_CUR, 1);
        return new Slot(slot.key, table, entry, slot.owner);
    }

    /** Begins to track a key, if the slot is free. */
    public void track(int index, Value key, TrackingTable table, Origin origin) {
        if (slot(index) != null) {
            return;
        }
        TableEntry entry = table.track(key);
        if (entry == null) {
            return;
        }
        if (index >= slots.length) {
            slots = Arrays.copyOf(slots, index + 1);
        }
        Owner owner =
                switch (origin) {
                    case SESSION -> Owner.SESSION;
                    case CONTENT -> requestCounted ? Owner.BACKEND : Owner.REQUEST;
                    case HTTP -> Owner.REQUEST;
                };
        slots[index] = new Slot(key, table, entry, owner);
        table.count(entry, TableDataType.CONN_CNT, 1);
        table.count(entry, TableDataType.CONN_CUR, 1);
        if (requestCounted && owner != Owner.BACKEND) {
            table.count(entry, TableDataType.HTTP_REQ_CNT, 1);
        }
        if (outcome != null) {
            table.count(entry, outcome, 1);
        }
    }

    /** Adds to a counter of every slot: a request, an error, bytes. */
    public void count(TableDataType type, long amount) {
        for (Slot slot : slots) {
            if (slot != null) {
                slot.table.count(slot.entry, type, amount);
            }
        }
    }

    /** Adds to a counter of one slot and of what it tracks. */
    public void count(int index, TableDataType type, long amount) {
        count(index, type, 0, amount);
    }

    /** As the other one, for one element of an array. */
    public void count(int index, TableDataType type, int element, long amount) {
        Slot slot = slot(index);
        if (slot != null) {
            slot.table.count(slot.entry, type, element, amount);
        }
    }

    /** Sets a stored value of what one slot tracks. */
    public void store(int index, TableDataType type, int element, long value) {
        Slot slot = slot(index);
        if (slot != null) {
            slot.table.store(slot.entry, type, element, value);
        }
    }

    /** The connection rules accepted the client. */
    public void sessionAccepted() {
        count(TableDataType.SESS_CNT, 1);
    }

    /** The content rules of the backend have let the request pass: what they track counts it. */
    public void backendInspected() {
        for (Slot slot : slots) {
            if (slot != null && slot.owner == Owner.BACKEND) {
                slot.table.count(slot.entry, TableDataType.HTTP_REQ_CNT, 1);
            }
        }
    }

    /** An HTTP request came; what HTTP rules begin to track on it counts it too. */
    public void requestArrived() {
        if (!requestCounted) {
            requestCounted = true;
            count(TableDataType.HTTP_REQ_CNT, 1);
        }
    }

    /**
     * Manual 4.2 "stick-table": 4xx is the client's error, 5xx but 501 and 505 the server's
     * failure.
     */
    void responseArrived(int status) {
        if (status >= 400 && status < 600 && status != 501 && status != 505) {
            outcome = status < 500 ? TableDataType.HTTP_ERR_CNT : TableDataType.HTTP_FAIL_CNT;
            count(outcome, 1);
        }
    }

    /** A request ends: its own slots are free again. */
    void endRequest() {
        requestCounted = false;
        outcome = null;
        release(false);
    }

    /** The connection ends. */
    public void endSession() {
        requestCounted = false;
        outcome = null;
        release(true);
    }

    private void release(boolean all) {
        for (int i = 0; i < slots.length; i++) {
            Slot slot = slots[i];
            if (slot != null
                    && (all || slot.owner == Owner.REQUEST || slot.owner == Owner.BACKEND)) {
                if (slot.owner != Owner.CARRIER) {
                    slot.release();
                }
                slots[i] = null;
            }
        }
    }

    private @Nullable Slot slot(int index) {
        return index >= 0 && index < slots.length ? slots[index] : null;
    }

    @Override
    public @Nullable TableView table(String name) {
        return world.table(name);
    }

    @Override
    public @Nullable TrackedCounter tracked(int index) {
        return slot(index);
    }
}
