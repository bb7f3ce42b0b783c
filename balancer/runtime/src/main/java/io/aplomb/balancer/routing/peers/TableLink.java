package io.aplomb.balancer.routing.peers;

import io.aplomb.balancer.routing.peers.PeerMessage.Acknowledgement;
import io.aplomb.balancer.routing.stick.EntryState;
import io.aplomb.balancer.routing.stick.StickTable;
import io.aplomb.balancer.routing.stick.StickTable.Origin;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One of our tables as one peer knows it: how far it was told, how far we heard. */
final class TableLink {

    private static final long WIRE_BITS = 0xFFFF_FFFFL;

    private final StickTable table;
    private final TableShape shape;

    /** The last change the peer has for certain; outlives the connection. */
    private long acknowledged;

    private long told;

    /**
     * The number of the last update on this connection, from which the peer counts on; 0 for none.
     */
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

    /** A connection begins: what the former one did not get acknowledged is told again. */
    void connected() {
        told = acknowledged;
        written = 0;
        heard = 0;
        heardSaid = 0;
    }

    /** The peer has not what it once had. */
    void beginLesson() {
        lessonAt = Long.MIN_VALUE;
        lessonEnd = table.latestChange();
    }

    /** No change so far is news to the peer. */
    void skipNews() {
        told = table.latestChange();
    }

    /** The peer has learnt all there was at the begin of the lesson. */
    void endLesson() {
        told = lessonEnd;
        acknowledged = lessonEnd;
    }

    /**
     * Writes the next entries of a lesson, with the time they have left. Own changes that the peer
     * was not told yet go as changes, for they count even where it has the entry.
     *
     * @return how many
     */
    int teach(ByteBuf out, int limit, boolean timed, ServerNames names) {
        List<EntryState> entries = table.changes(lessonAt, lessonEnd, limit);
        for (EntryState entry : entries) {
            write(out, entry, timed && entry.changeNumber() <= told, names);
            lessonAt = entry.changeNumber();
        }
        return entries.size();
    }

    /**
     * Writes the next changes.
     *
     * @return how many
     */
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

    /** The peer has all changes up to one, of which the lower 32 bits are known. */
    void acknowledged(int number) {
        long full = (told & ~WIRE_BITS) | (number & WIRE_BITS);
        acknowledged = full > told ? Math.max(0, full - WIRE_BITS - 1) : full;
    }

    /** The peer has said what its table is like. */
    void defined(TableShape theirs) {
        remoteShape = theirs;
    }

    /** The peer told of an entry. */
    void learn(String peer, PeerMessage.Update update, TableShape theirs, ServerNames names)
            throws PeerFault {
        heard = update.number().orElse(heard + 1);
        // Only lessons say how much time an entry has left.
        Origin origin = new Origin(peer, update.expiresInMs().isPresent());
        table.learn(EntryCodec.read(update, shape, theirs, names), origin);
    }

    /** How it stands, for people. */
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

    /** What to acknowledge, or null if nothing came since. */
    @Nullable Acknowledgement acknowledgement(int theirId) {
        if (heard == heardSaid) {
            return null;
        }
        heardSaid = heard;
        return new Acknowledgement(theirId, heard);
    }
}
