package io.aplomb.balancer.routing.peers;

import io.aplomb.balancer.model.PeersSection;
import io.aplomb.balancer.model.PeersSection.Peer;
import io.aplomb.balancer.routing.peers.Greeting.Status;
import io.aplomb.balancer.transport.Loop;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Transfers the stick tables of a stopping process to its successor on the same machine (peers-v2.0.txt, "Resync from local old process"). Connects to its own former address, on which the successor now listens, and sends all entries without being asked. <p>If nothing listens there, no successor exists and the handover ends. */
final class Handover implements PeerConnection.Host {

    /** Maximum number of connection attempts to a successor that is not ready. */
    private static final int CALLS = 10;

    private static final long AGAIN_MS = 500;

    private final PeersSection section;
    private final List<TableLink> tables;
    private final BiConsumer<Peer, PeerConnection> caller;
    private final Loop loop;
    private final CompletableFuture<Boolean> done;
    private int calls;
    private boolean waits;
    private boolean taken;

    /** Creates the handover. @param caller connects to a peer's address @param done completed with whether the successor confirmed the transfer */
    Handover(
            PeersSection section,
            List<TableLink> tables,
            BiConsumer<Peer, PeerConnection> caller,
            Loop loop,
            CompletableFuture<Boolean> done) {
        this.section = section;
        this.tables = tables;
        this.caller = caller;
        this.loop = loop;
        this.done = done;
    }

    /** Starts a connection attempt. Must run on the peers event loop. */
    void call() {
        calls++;
        waits = false;
        String name = section.localPeer();
        Greeting greeting =
                new Greeting(Greeting.MINOR_VERSION, name, name, ProcessHandle.current().pid());
        for (Peer peer : section.peers()) {
            if (peer.name().equals(name)) {
                caller.accept(peer, new PeerConnection(this, greeting));
            }
        }
    }

    @Override
    public @Nullable Status greeted(PeerConnection connection, Greeting greeting) {
        return Status.TRY_AGAIN;
    }

    @Override
    public void answered(PeerConnection connection, @Nullable Status status) {
        waits = status == Status.TRY_AGAIN;
        if (status == Status.SUCCESS) {
            PeerSession session =
                    new PeerSession(
                            section.localPeer(),
                            tables,
                            Resync.completed(),
                            true,
                            section.updatesAtOnce());
            session.handOver();
            connection.begin(session);
        }
    }

    @Override
    public void heard(PeerConnection connection, PeerMessage message) {
        if (message == PeerMessage.Control.RESYNC_CONFIRM) {
            taken = true;
            connection.close();
        }
    }

    @Override
    public void faulty(PeerConnection connection, PeerFault fault) {
        // The connection closes, which ends the attempt.
    }

    @Override
    public long nowMs() {
        return loop.nowMs();
    }

    @Override
    public void ended(PeerConnection connection) {
        if (waits && calls < CALLS) {
            var _ = loop.executor().schedule(this::call, AGAIN_MS, TimeUnit.MILLISECONDS);
        } else {
            boolean _ = done.complete(taken);
        }
    }
}
