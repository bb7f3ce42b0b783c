package io.aplomb.balancer.routing.peers;

import io.aplomb.balancer.model.PeersSection;
import io.aplomb.balancer.model.PeersSection.Peer;
import io.aplomb.balancer.routing.peers.HelloMessage.Status;
import io.aplomb.balancer.transport.Loop;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Transfers the stick tables of a stopping process to its successor on the same machine
 * (peers-v2.0.txt, "Resync from local old process"). Connects to its own former address, on which
 * the successor now listens, and sends all entries without being asked.
 *
 * <p>A connection that ends without a response is repeated. A child process that is being started,
 * such as an external check, briefly keeps the closed listening sockets open, and the kernel resets
 * the connections that they receive. If no attempt gets a response, no successor exists.
 */
final class Handover implements PeerConnection.Owner {

    /** Maximum number of connection attempts to a successor that is not ready. */
    private static final int MAX_ATTEMPTS = 10;

    private static final long RETRY_INTERVAL_MS = 500;

    /** Interval after no response. It is short because it delays a stop without a successor. */
    private static final long RECONNECT_INTERVAL_MS = 10;

    private final PeersSection section;
    private final List<TableLink> tables;
    private final BiConsumer<Peer, PeerConnection> dialer;
    private final Loop loop;
    private final CompletableFuture<Boolean> done;
    private int attempts;
    private @Nullable Status response;
    private boolean confirmed;

    /**
     * Creates the handover.
     *
     * @param dialer connects to a peer's address
     * @param done completed with whether the successor confirmed the transfer
     */
    Handover(
            PeersSection section,
            List<TableLink> tables,
            BiConsumer<Peer, PeerConnection> dialer,
            Loop loop,
            CompletableFuture<Boolean> done) {
        this.section = section;
        this.tables = tables;
        this.dialer = dialer;
        this.loop = loop;
        this.done = done;
    }

    /** Starts a connection attempt. Must run on the peers event loop. */
    void connect() {
        attempts++;
        response = null;
        String name = section.localPeer();
        HelloMessage hello =
                new HelloMessage(
                        HelloMessage.MINOR_VERSION, name, name, ProcessHandle.current().pid());
        for (Peer peer : section.peers()) {
            if (peer.name().equals(name)) {
                dialer.accept(peer, new PeerConnection(this, hello));
            }
        }
    }

    @Override
    public @Nullable Status onHello(PeerConnection connection, HelloMessage hello) {
        return Status.TRY_AGAIN;
    }

    @Override
    public void onStatus(PeerConnection connection, @Nullable Status status) {
        response = status;
        if (status == Status.SUCCESS) {
            PeerSession session =
                    new PeerSession(
                            section.localPeer(),
                            tables,
                            Resync.completed(),
                            true,
                            section.updatesAtOnce());
            session.handOver();
            connection.startSession(session);
        }
    }

    @Override
    public void onMessage(PeerConnection connection, PeerMessage message) {
        if (message == PeerMessage.Control.RESYNC_CONFIRM) {
            confirmed = true;
            connection.close();
        }
    }

    @Override
    public void onProtocolError(PeerConnection connection, PeerProtocolException error) {
        // The connection closes, which ends the attempt.
    }

    @Override
    public long nowMs() {
        return loop.nowMs();
    }

    @Override
    public void onClosed(PeerConnection connection) {
        boolean retry = response == null || response == Status.TRY_AGAIN;
        if (retry && attempts < MAX_ATTEMPTS && !done.isDone()) {
            long delayMs = response == null ? RECONNECT_INTERVAL_MS : RETRY_INTERVAL_MS;

            var _ = loop.executor().schedule(this::connect, delayMs, TimeUnit.MILLISECONDS);
        } else {
            done.complete(confirmed);
        }
    }
}
