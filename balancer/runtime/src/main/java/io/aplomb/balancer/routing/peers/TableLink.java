package io.aplomb.balancer.routing.peers;

import io.aplomb.balancer.routing.peers.PeerMessage.Acknowledgement;
import io.aplomb.balancer.routing.stick.EntryState;
import io.aplomb.balancer.routing.stick.StickTable;
import io.aplomb.balancer.routing.stick.StickTable.Origin;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Replication state of one local table with one peer: the updates sent, acknowledged and received. */
final class TableLink {

    private static final long WIRE_BITS = 0xFFFF_FFFFL;

    private final StickTable table;
    private final TableShape shape;

    /** The last change that the peer has acknowledged; kept across connections. */
    private long acknowledged;

    private long told;

    /** Number of the last update written on this connection, or 0. Incremental updates are relative to it. */
    private long written;

    private long lessonAt;
    private long lessonEnd;
    private int heard;
    private int heardSaid;
    private @Nullable TableShape remoteShape;

    TableLink(StickTable table, int id) {
        this.table = table;
        this.shape = TableShape.of(id, table);
    }

    TableShape shape() {
        return shape;
    }

    StickTable table() {
        return table;
    }

    /** Resets the state for a new connection, so that unacknowledged changes are sent again. */
    void connected() {
        told = acknowledged;
        written = 0;
        heard = 0;
        heardSaid = 0;
    }

    /** Starts a full resync to the peer. */
    void beginLesson() {
        lessonAt = Long.MIN_VALUE;
        lessonEnd = table.latestChange();
    }

    /** Treats all changes so far as already sent. */
    void skipNews() {
        told = table.latestChange();
    }

    /** Records that the peer has all changes up to the start of the resync. */
    void endLesson() {
        told = lessonEnd;
        acknowledged = lessonEnd;
    }

    /** Writes the next entries of a resync with their remaining lifetimes. Local changes not yet sent go out as ordinary updates, because they must apply even if the peer has the entry. @return the number of entries written */
    int teach(ByteBuf out, int limit, boolean timed, ServerNames names) {
        List<EntryState> entries = table.changes(lessonAt, lessonEnd, limit);
        for (EntryState entry : entries) {
            write(out, entry, timed && entry.changeNumber() <= told, names);
            lessonAt = entry.changeNumber();
        }
        return entries.size();
    }

    /** Writes the next changes. @return the number of entries written */
    int tell(ByteBuf out, int limit, ServerNames names) {
        List<EntryState> entries = table.changes(told, Long.MAX_VALUE, limit);
        for (EntryState entry : entries) {
            write(out, entry, false, names);
            told = entry.changeNumber();
        }
        return entries.size();
    }

    boolean hasNews() {
        return table.latestChange() > told;
    }

    private void write(ByteBuf out, EntryState entry, boolean timed, ServerNames names) {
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
        long full = (told & ~WIRE_BITS) | (number & WIRE_BITS);
        acknowledged = full > told ? Math.max(0, full - WIRE_BITS - 1) : full;
    }

    /** Records the peer's table definition. */
    void defined(TableShape theirs) {
        remoteShape = theirs;
    }

    /** Applies an update from the peer. */
    void learn(String peer, PeerMessage.Update update, TableShape theirs, ServerNames names)
            throws PeerFault {
        heard = update.number().orElse(heard + 1);
        // Only resync updates carry a remaining lifetime.
        Origin origin = new Origin(peer, update.expiresInMs().isPresent());
        table.learn(EntryCodec.read(update, shape, theirs, names), origin);
    }

    /** Returns the progress for {@code show peers}. */
    PeerStatus.Table status() {
        return new PeerStatus.Table(
                table,
                shape.id(),
                remoteShape,
                told,
                acknowledged,
                Integer.toUnsignedLong(heard),
                Integer.toUnsignedLong(heardSaid));
    }

    /** Returns the next acknowledgement, or null if nothing has arrived since the last one. */
    @Nullable Acknowledgement acknowledgement(int theirId) {
        if (heard == heardSaid) {
            return null;
        }
        heardSaid = heard;
        return new Acknowledgement(theirId, heard);
    }
}
