package io.aplomb.balancer.routing.peers;

import io.netty.buffer.ByteBuf;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** What peers say to each other after the greeting (peers-v2.0.txt, "Messages"). */
sealed interface PeerMessage {

    /** Messages without content of the class "control", in the order of their numbers. */
    enum Control implements PeerMessage {
        /** "Tell me all entries that you know." */
        RESYNC_REQUEST,
        /** "That was all, and I know all." */
        RESYNC_FINISHED,
        /** "That was all, but others may know more." */
        RESYNC_PARTIAL,
        /** "I heard that this was all." */
        RESYNC_CONFIRM,
        /** "I am still there." */
        HEARTBEAT
    }

    /** Messages of the class "error", in the order of their numbers; the connection ends. */
    enum Complaint implements PeerMessage {
        PROTOCOL,
        SIZE_LIMIT
    }

    /** Updates from now on are about this table. */
    record Definition(TableShape table) implements PeerMessage {}

    /** Updates from now on are about a table defined before. */
    record Switch(int table) implements PeerMessage {}

    /** All updates of a table up to a number have arrived. */
    record Acknowledgement(int table, int update) implements PeerMessage {}

    /**
     * An entry that changed.
     *
     * @param number empty: one more than that of the update before
     * @param expiresInMs empty: as long as the table keeps entries
     * @param entry key and data, whose form only the table tells; valid until the next message is
     *     read
     */
    record Update(OptionalInt number, OptionalLong expiresInMs, ByteBuf entry)
            implements PeerMessage {}

    /** A kind that a later version may have; nothing to do. */
    record Unknown() implements PeerMessage {}
}
