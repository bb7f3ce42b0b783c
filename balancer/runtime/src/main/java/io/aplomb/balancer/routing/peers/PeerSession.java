package io.aplomb.balancer.routing.peers;

import io.aplomb.balancer.routing.peers.PeerMessage.Acknowledgement;
import io.aplomb.balancer.routing.peers.PeerMessage.Control;
import io.aplomb.balancer.routing.peers.PeerMessage.ErrorMessage;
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
 * If both sides have just started, each may send and receive a resync at the same time. Not
 * thread-safe.
 */
final class PeerSession {

    private enum ResyncPhase {
        NONE,
        SENDING,
        AWAITING_CONFIRM
    }

    /** A table of the peer and the matching local table. */
    private record RemoteTable(TableLink link, TableDefinition remoteShape) {}

    private final String peer;
    private final List<TableLink> tables;
    private final Resync resync;
    private final boolean supportsTimedUpdates;
    private final int updatesAtOnce;
    private final ServerNameDictionary names = new ServerNameDictionary();
    private final Map<Integer, RemoteTable> remoteTables = new HashMap<>();
    private @Nullable RemoteTable receivingTable;
    private @Nullable TableLink sendingTable;
    private ResyncPhase resyncPhase = ResyncPhase.NONE;
    private boolean receivingResync;
    private int confirmations;

    /**
     * Creates the session.
     *
     * @param tables the replication state of the local tables for this peer
     * @param supportsTimedUpdates whether the peer uses version 2.1 or later
     */
    PeerSession(
            String peer,
            List<TableLink> tables,
            Resync resync,
            boolean supportsTimedUpdates,
            int updatesAtOnce) {
        this.updatesAtOnce = updatesAtOnce;
        this.peer = peer;
        this.tables = List.copyOf(tables);
        this.resync = resync;
        this.supportsTimedUpdates = supportsTimedUpdates;
        tables.forEach(TableLink::connected);
    }

    /** Starts sending all entries, with their remaining lifetimes, to the successor process. */
    void handOver() {
        sendResync();
        tables.forEach(TableLink::skipPendingUpdates);
    }

    private void sendResync() {
        tables.forEach(TableLink::startResync);
        resyncPhase = ResyncPhase.SENDING;
    }

    /**
     * Processes a message from the peer.
     *
     * @throws PeerProtocolException if it violates the protocol; the caller must then close the
     *     connection
     */
    void receive(PeerMessage message, long nowMs) throws PeerProtocolException {
        switch (message) {
            case Control control -> control(control, nowMs);
            case ErrorMessage error ->
                    throw PeerProtocolException.malformed("the peer reported error " + error);
            case PeerMessage.Definition(TableDefinition remoteShape) -> define(remoteShape);
            case PeerMessage.Switch(int table) -> receivingTable = remoteTables.get(table);
            case PeerMessage.Update update -> {
                if (receivingTable != null) {
                    receivingTable
                            .link()
                            .applyUpdate(peer, update, receivingTable.remoteShape(), names);
                }
            }
            case Acknowledgement(int table, int update) -> acknowledged(table, update);
            case PeerMessage.Unknown _ -> {}
        }
    }

    private void control(Control control, long nowMs) {
        switch (control) {
            case RESYNC_REQUEST -> sendResync();
            case RESYNC_FINISHED, RESYNC_PARTIAL -> {
                resync.transferFinished(peer, control == Control.RESYNC_FINISHED, nowMs);
                receivingResync = false;
                confirmations++;
            }
            case RESYNC_CONFIRM -> {
                if (resyncPhase == ResyncPhase.AWAITING_CONFIRM) {
                    tables.forEach(TableLink::finishResync);
                    resyncPhase = ResyncPhase.NONE;
                }
            }
            case HEARTBEAT -> {}
        }
    }

    private void define(TableDefinition remoteShape) {
        receivingTable = null;
        for (TableLink link : tables) {
            if (link.shape().name().equals(remoteShape.name())
                    && link.shape().hasKeysOf(remoteShape)) {
                receivingTable = new RemoteTable(link, remoteShape);
                link.defined(remoteShape);
                // Keep one id per table; otherwise a peer could grow the map without bound.
                remoteTables.values().removeIf(previous -> previous.link() == link);
                remoteTables.put(remoteShape.id(), receivingTable);
            }
        }
    }

    private void acknowledged(int table, int update) {
        // Acknowledgements during a resync refer to the resync's update numbers.
        if (resyncPhase != ResyncPhase.NONE) {
            return;
        }
        for (TableLink link : tables) {
            if (link.shape().id() == table) {
                link.acknowledged(update);
            }
        }
    }

    /**
     * Writes the pending messages.
     *
     * @return true if more remain, to be written once the channel is writable
     */
    boolean writePending(ByteBuf out) {
        if (resync.trySelectSource(peer)) {
            receivingResync = true;
            MessageWriter.write(out, Control.RESYNC_REQUEST);
        }
        for (RemoteTable remoteTable : remoteTables.values()) {
            Acknowledgement message =
                    remoteTable.link().acknowledgement(remoteTable.remoteShape().id());
            if (message != null) {
                MessageWriter.write(out, message);
            }
        }
        boolean more =
                switch (resyncPhase) {
                    case SENDING -> sendResync(out);
                    case AWAITING_CONFIRM -> false;
                    case NONE -> !receivingResync && !resync.holdsUpdates() && writeUpdates(out);
                };
        while (confirmations > 0) {
            MessageWriter.write(out, Control.RESYNC_CONFIRM);
            confirmations--;
        }
        return more;
    }

    private boolean sendResync(ByteBuf out) {
        int budget = updatesAtOnce;
        for (TableLink link : tables) {
            selectTable(link, out);
            budget -= link.writeResync(out, budget, supportsTimedUpdates, names);
            if (budget == 0) {
                return true;
            }
        }
        MessageWriter.write(
                out, resync.isComplete() ? Control.RESYNC_FINISHED : Control.RESYNC_PARTIAL);
        resyncPhase = ResyncPhase.AWAITING_CONFIRM;
        return false;
    }

    private boolean writeUpdates(ByteBuf out) {
        int budget = updatesAtOnce;
        for (TableLink link : tables) {
            if (link.hasPendingUpdates()) {
                selectTable(link, out);
                budget -= link.writeUpdates(out, budget, names);
            }
            if (budget == 0) {
                return true;
            }
        }
        return false;
    }

    private void selectTable(TableLink link, ByteBuf out) {
        if (link != sendingTable) {
            MessageWriter.write(out, link.shape());
            sendingTable = link;
        }
    }
}
