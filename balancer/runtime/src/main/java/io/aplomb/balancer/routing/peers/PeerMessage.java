package io.aplomb.balancer.routing.peers;

import io.netty.buffer.ByteBuf;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** A message that peers exchange after the handshake (peers-v2.0.txt, "Messages"). */
sealed interface PeerMessage {

    /** Messages of the control class, which have no payload. The ordinals are the wire numbers. */
    enum Control implements PeerMessage {
        /** Requests all entries. */
        RESYNC_REQUEST,
        /** Ends a resync from a sender that is up to date. */
        RESYNC_FINISHED,
        /** Ends a resync from a sender that may lack entries. */
        RESYNC_PARTIAL,
        /** Acknowledges the end of a resync. */
        RESYNC_CONFIRM,
        /** Keeps an idle connection alive. */
        HEARTBEAT
    }

    /** Messages of the error class, which end the connection. The ordinals are the wire numbers. */
    enum ErrorMessage implements PeerMessage {
        PROTOCOL,
        SIZE_LIMIT
    }

    /** Defines the table to which subsequent updates apply. */
    record Definition(TableDefinition table) implements PeerMessage {}

    /** Selects a previously defined table for subsequent updates. */
    record Switch(int table) implements PeerMessage {}

    /** Acknowledges all updates of a table up to a number. */
    record Acknowledgement(int table, int update) implements PeerMessage {}

    /**
     * A changed entry.
     *
     * @param number the update number; if empty, the previous number plus one
     * @param expiresInMs the remaining lifetime; if empty, the table's expiry time
     * @param entry the encoded key and data; valid until the next message is read
     */
    record Update(OptionalInt number, OptionalLong expiresInMs, ByteBuf entry)
            implements PeerMessage {}

    /** A message type of a later protocol version, which is ignored. */
    record Unknown() implements PeerMessage {}
}
