package io.aplomb.balancer.routing.peers;

import io.aplomb.balancer.routing.peers.PeerMessage.Acknowledgement;
import io.aplomb.balancer.routing.peers.PeerMessage.Complaint;
import io.aplomb.balancer.routing.peers.PeerMessage.Control;
import io.netty.buffer.ByteBuf;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Protocol state of one connection after the handshake.
 *
 * <pre>
 *   UPDATING: changes are sent as they happen
 *     -- the peer requests a resync --> SENDING: all entries, then the end marker
 *     -- this side requests a resync --> RECEIVING: no updates are sent meanwhile
 *   SENDING   -- all entries sent --> AWAITING_CONFIRM -- the peer confirms --> UPDATING
 *   RECEIVING -- end marker received --> UPDATING
 * </pre>
 *
 * If both sides have just started, each may send and receive a resync at the same time. Not thread-safe.
 */
final class PeerSession {

    private enum Teaching {
        NONE,
        LESSON,
        TAUGHT
    }

    /** A table of the peer and the matching local table. */
    private record Heard(TableLink link, TableShape theirs) {}

    private final String peer;
    private final List<TableLink> tables;
    private final Resync resync;
    private final boolean knowsTimedUpdates;
    private final int updatesAtOnce;
    private final ServerNames names = new ServerNames();
    private final Map<Integer, Heard> theirTables = new HashMap<>();
    private @Nullable Heard heardOf;
    private @Nullable TableLink saidOf;
    private Teaching teaching = Teaching.NONE;
    private boolean pupil;
    private int confirmations;

    /** Creates the session. @param tables the replication state of the local tables for this peer @param knowsTimedUpdates whether the peer uses version 2.1 or later */
    PeerSession(
            String peer,
            List<TableLink> tables,
            Resync resync,
            boolean knowsTimedUpdates,
            int updatesAtOnce) {
        this.updatesAtOnce = updatesAtOnce;
        this.peer = peer;
        this.tables = List.copyOf(tables);
        this.resync = resync;
        this.knowsTimedUpdates = knowsTimedUpdates;
        tables.forEach(TableLink::connected);
    }

    /** Starts sending all entries, with their remaining lifetimes, to the successor process. */
    void handOver() {
        teach();
        tables.forEach(TableLink::skipNews);
    }

    private void teach() {
        tables.forEach(TableLink::beginLesson);
        teaching = Teaching.LESSON;
    }

    /** Processes a message from the peer. @throws PeerFault if it violates the protocol; the caller must then close the connection */
    void hear(PeerMessage message, long nowMs) throws PeerFault {
        switch (message) {
            case Control control -> control(control, nowMs);
            case Complaint complaint ->
                    throw PeerFault.malformed("the peer reported error " + complaint);
            case PeerMessage.Definition(TableShape theirs) -> define(theirs);
            case PeerMessage.Switch(int table) -> heardOf = theirTables.get(table);
            case PeerMessage.Update update -> {
                if (heardOf != null) {
                    heardOf.link().learn(peer, update, heardOf.theirs(), names);
                }
            }
            case Acknowledgement(int table, int update) -> acknowledged(table, update);
            case PeerMessage.Unknown _ -> {}
        }
    }

    private void control(Control control, long nowMs) {
        switch (control) {
            case RESYNC_REQUEST -> teach();
            case RESYNC_FINISHED, RESYNC_PARTIAL -> {
                resync.taught(peer, control == Control.RESYNC_FINISHED, nowMs);
                pupil = false;
                confirmations++;
            }
            case RESYNC_CONFIRM -> {
                if (teaching == Teaching.TAUGHT) {
                    tables.forEach(TableLink::endLesson);
                    teaching = Teaching.NONE;
                }
            }
            case HEARTBEAT -> {}
        }
    }

    private void define(TableShape theirs) {
        heardOf = null;
        for (TableLink link : tables) {
            if (link.shape().name().equals(theirs.name()) && link.shape().hasKeysOf(theirs)) {
                heardOf = new Heard(link, theirs);
                link.defined(theirs);
                // Keep one id per table; otherwise a peer could grow the map without bound.
                theirTables.values().removeIf(former -> former.link() == link);
                theirTables.put(theirs.id(), heardOf);
            }
        }
    }

    private void acknowledged(int table, int update) {
        // Acknowledgements during a resync refer to the resync's update numbers.
        if (teaching != Teaching.NONE) {
            return;
        }
        for (TableLink link : tables) {
            if (link.shape().id() == table) {
                link.acknowledged(update);
            }
        }
    }

    /** Writes the pending messages. @return true if more remain, to be written once the channel is writable */
    boolean say(ByteBuf out) {
        if (resync.asks(peer)) {
            pupil = true;
            MessageWriter.write(out, Control.RESYNC_REQUEST);
        }
        for (Heard heard : theirTables.values()) {
            Acknowledgement message = heard.link().acknowledgement(heard.theirs().id());
            if (message != null) {
                MessageWriter.write(out, message);
            }
        }
        boolean more =
                switch (teaching) {
                    case LESSON -> teach(out);
                    case TAUGHT -> false;
                    case NONE -> !pupil && !resync.holdsNews() && tell(out);
                };
        while (confirmations > 0) {
            MessageWriter.write(out, Control.RESYNC_CONFIRM);
            confirmations--;
        }
        return more;
    }

    private boolean teach(ByteBuf out) {
        int room = updatesAtOnce;
        for (TableLink link : tables) {
            about(link, out);
            room -= link.teach(out, room, knowsTimedUpdates, names);
            if (room == 0) {
                return true;
            }
        }
        MessageWriter.write(
                out, resync.isComplete() ? Control.RESYNC_FINISHED : Control.RESYNC_PARTIAL);
        teaching = Teaching.TAUGHT;
        return false;
    }

    private boolean tell(ByteBuf out) {
        int room = updatesAtOnce;
        for (TableLink link : tables) {
            if (link.hasNews()) {
                about(link, out);
                room -= link.tell(out, room, names);
            }
            if (room == 0) {
                return true;
            }
        }
        return false;
    }

    private void about(TableLink link, ByteBuf out) {
        if (link != saidOf) {
            MessageWriter.write(out, link.shape());
            saidOf = link;
        }
    }
}
