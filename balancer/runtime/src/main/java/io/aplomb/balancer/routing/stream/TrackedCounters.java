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
 * Stick counter slots {@code sc0}, {@code sc1}, ... of a stream (manual 4.2 "tcp-request
 * connection", track-sc). A slot filled before the first request lasts for the connection; one
 * filled by a request's rules lasts until that request ends. A filled slot is never overwritten.
 * Confined to one event loop.
 */
public final class TrackedCounters implements StickTables {

    private static final @Nullable Slot[] NO_SLOTS = new Slot[0];

    /** Default of {@code tune.stick-counters}. The first use allocates at least so many slots. */
    private static final int DEFAULT_SLOTS = 3;

    private final StreamEnvironment environment;
    private @Nullable Slot[] slots = NO_SLOTS;
    private boolean requestCounted;

    /** The counter that the response status increments, or null. */
    private @Nullable TableDataType outcome;

    TrackedCounters(StreamEnvironment environment) {
        this.environment = environment;
    }

    /** The kind of rule that starts the tracking. */
    public enum Origin {
        /**
         * {@code tcp-request connection} and {@code session}: tracking lasts for the connection.
         */
        SESSION,
        /** {@code tcp-request content}: a request is counted once these rules accept it. */
        CONTENT,
        HTTP
    }

    /** Scope that ends the tracking. */
    private enum Owner {
        REQUEST,
        /** The request, from its backend's content rules; the frontend has already counted it. */
        BACKEND,
        SESSION,
        /** The multiplexed connection that carries this stream. */
        PARENT
    }

    private record Slot(Value key, TrackingTable table, TableEntry entry, Owner owner)
            implements TrackedCounter {
        void release() {
            table.count(entry, TableDataType.CONN_CUR, -1);
            table.release(entry);
        }
    }

    /**
     * Shares the slots of a multiplexed connection, so that they also count this stream's requests.
     */
    void shareSession(TrackedCounters parent) {
        slots = new Slot[parent.slots.length];
        for (int i = 0; i < slots.length; i++) {
            Slot slot = parent.slots[i];
            slots[i] =
                    slot == null ? null : new Slot(slot.key, slot.table, slot.entry, Owner.PARENT);
        }
    }

    /** Takes over the slots of another stream, which is left with none. */
    void takeOver(TrackedCounters previous) {
        slots = previous.slots;
        previous.slots = NO_SLOTS;
        for (int i = 0; i < slots.length; i++) {
            Slot slot = slots[i];
            slots[i] = slot == null ? null : rebind(slot);
        }
    }

    /**
     * Rebinds a slot after a reload. A changed table is recreated with all counters except {@code
     * conn_cur}.
     */
    private @Nullable Slot rebind(Slot slot) {
        TrackingTable table = environment.table(slot.table.name());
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

    /** Starts tracking a key, if the slot is free. */
    public void track(int index, Value key, TrackingTable table, Origin origin) {
        if (slot(index) != null) {
            return;
        }
        TableEntry entry = table.track(key);
        if (entry == null) {
            return;
        }
        if (index >= slots.length) {
            slots = Arrays.copyOf(slots, Math.max(index + 1, DEFAULT_SLOTS));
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

    /** Adds to a counter of every tracked entry. */
    public void count(TableDataType type, long amount) {
        for (Slot slot : slots) {
            if (slot != null) {
                slot.table.count(slot.entry, type, amount);
            }
        }
    }

    /** Adds to a counter of the entry in one slot. */
    public void count(int index, TableDataType type, long amount) {
        count(index, type, 0, amount);
    }

    /** Adds to one element of an array counter of the entry in one slot. */
    public void count(int index, TableDataType type, int element, long amount) {
        Slot slot = slot(index);
        if (slot != null) {
            slot.table.count(slot.entry, type, element, amount);
        }
    }

    /** Sets a stored value of the entry in one slot. */
    public void store(int index, TableDataType type, int element, long value) {
        Slot slot = slot(index);
        if (slot != null) {
            slot.table.store(slot.entry, type, element, value);
        }
    }

    /** Counts an accepted session. */
    public void sessionAccepted() {
        count(TableDataType.SESS_CNT, 1);
    }

    /**
     * Counts the request in the entries tracked by the backend's content rules, once they have
     * accepted it.
     */
    public void backendInspected() {
        for (Slot slot : slots) {
            if (slot != null && slot.owner == Owner.BACKEND) {
                slot.table.count(slot.entry, TableDataType.HTTP_REQ_CNT, 1);
            }
        }
    }

    /** Counts an HTTP request. Entries that HTTP rules start tracking later also count it. */
    public void requestArrived() {
        if (!requestCounted) {
            requestCounted = true;
            count(TableDataType.HTTP_REQ_CNT, 1);
        }
    }

    /**
     * Counts 4xx as a client error, and 5xx except 501 and 505 as a server failure (manual 4.2
     * "stick-table").
     */
    void responseArrived(int status) {
        if (status >= 400 && status < 600 && status != 501 && status != 505) {
            outcome = status < 500 ? TableDataType.HTTP_ERR_CNT : TableDataType.HTTP_FAIL_CNT;
            count(outcome, 1);
        }
    }

    /** Frees the slots owned by the request. */
    void endRequest() {
        requestCounted = false;
        outcome = null;
        release(false);
    }

    /** Frees all slots when the connection ends. */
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
                if (slot.owner != Owner.PARENT) {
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
        return environment.table(name);
    }

    @Override
    public @Nullable TrackedCounter tracked(int index) {
        return slot(index);
    }
}
