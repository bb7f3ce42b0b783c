package io.aplomb.balancer.routing.peers;

import io.aplomb.balancer.routing.peers.PeerMessage.Acknowledgement;
import io.aplomb.balancer.routing.stick.EntryState;
import io.aplomb.balancer.routing.stick.StickTable;
import io.aplomb.balancer.routing.stick.StickTable.Origin;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Replication state of one local table with one peer: the updates sent, acknowledged and received.
 */
final class TableLink {

    private static final long WIRE_BITS = 0xFFFF_FFFFL;

    private final StickTable table;
    private final TableDefinition shape;

    /** The last change that the peer has acknowledged; kept across connections. */
    private long acknowledged;

    private long lastSent;

    /**
     * Number of the last update written on this connection, or 0. Incremental updates are relative
     * to it.
     */
    private long written;

    private long resyncPosition;
    private long resyncEnd;
    private int lastReceived;
    private int lastAckSent;
    private @Nullable TableDefinition remoteShape;

    TableLink(StickTable table, int id) {
        this.table = table;
        this.shape = TableDefinition.of(id, table);
    }

    TableDefinition shape() {
        return shape;
    }

    /** Resets the state for a new connection, so that unacknowledged changes are sent again. */
    void connected() {
        lastSent = acknowledged;
        written = 0;
        lastReceived = 0;
        lastAckSent = 0;
    }

    /** Starts a full resync to the peer. */
    void startResync() {
        resyncPosition = Long.MIN_VALUE;
        resyncEnd = table.latestChange();
    }

    /** Treats all changes so far as already sent. */
    void skipPendingUpdates() {
        lastSent = table.latestChange();
    }

    /** Records that the peer has all changes up to the start of the resync. */
    void finishResync() {
        lastSent = resyncEnd;
        acknowledged = resyncEnd;
    }

    /**
     * Writes the next entries of a resync with their remaining lifetimes. Local changes not yet
     * sent go out as ordinary updates, because they must apply even if the peer has the entry.
     *
     * @return the number of entries written
     */
    int writeResync(ByteBuf out, int limit, boolean timed, ServerNameDictionary names) {
        List<EntryState> entries = table.changes(resyncPosition, resyncEnd, limit);
        for (EntryState entry : entries) {
            write(out, entry, timed && entry.changeNumber() <= lastSent, names);
            resyncPosition = entry.changeNumber();
        }
        return entries.size();
    }

    /**
     * Writes the next changes.
     *
     * @return the number of entries written
     */
    int writeUpdates(ByteBuf out, int limit, ServerNameDictionary names) {
        List<EntryState> entries = table.changes(lastSent, Long.MAX_VALUE, limit);
        for (EntryState entry : entries) {
            write(out, entry, false, names);
            lastSent = entry.changeNumber();
        }
        return entries.size();
    }

    boolean hasPendingUpdates() {
        return table.latestChange() > lastSent;
    }

    private void write(ByteBuf out, EntryState entry, boolean timed, ServerNameDictionary names) {
        ByteBuf content = Unpooled.buffer();
        boolean next = written > 0 && entry.changeNumber() == written + 1;
        written = entry.changeNumber();
        if (!next) {
            content.writeInt((int) entry.changeNumber());
        }
        if (timed) {
            content.writeInt((int) Math.min(Integer.MAX_VALUE, entry.expiresInMs()));
        }
        EntryCodec.write(content, entry, shape, names);
        MessageWriter.write(out, type(next, timed), content);
    }

    private static int type(boolean next, boolean timed) {
        if (next) {
            return timed ? MessageWriter.NEXT_TIMED_UPDATE : MessageWriter.NEXT_UPDATE;
        }
        return timed ? MessageWriter.TIMED_UPDATE : MessageWriter.UPDATE;
    }

    /** Records an acknowledgement, which carries only the lower 32 bits of the change number. */
    void acknowledged(int number) {
        long full = (lastSent & ~WIRE_BITS) | (number & WIRE_BITS);
        acknowledged = full > lastSent ? Math.max(0, full - WIRE_BITS - 1) : full;
    }

    /** Records the peer's table definition. */
    void defined(TableDefinition definition) {
        remoteShape = definition;
    }

    /** Applies an update from the peer. */
    void applyUpdate(
            String peer,
            PeerMessage.Update update,
            TableDefinition definition,
            ServerNameDictionary names)
            throws PeerProtocolException {
        lastReceived = update.number().orElse(lastReceived + 1);
        // Only resync updates carry a remaining lifetime.
        Origin origin = new Origin(peer, update.expiresInMs().isPresent());
        table.applyRemote(EntryCodec.read(update, shape, definition, names), origin);
    }

    /** Returns the progress for {@code show peers}. */
    PeerStatus.Table status() {
        return new PeerStatus.Table(
                table,
                shape.id(),
                remoteShape,
                lastSent,
                acknowledged,
                Integer.toUnsignedLong(lastReceived),
                Integer.toUnsignedLong(lastAckSent));
    }

    /** Returns the next acknowledgement, or null if nothing has arrived since the last one. */
    @Nullable Acknowledgement acknowledgement(int remoteId) {
        if (lastReceived == lastAckSent) {
            return null;
        }
        lastAckSent = lastReceived;
        return new Acknowledgement(remoteId, lastReceived);
    }
}
