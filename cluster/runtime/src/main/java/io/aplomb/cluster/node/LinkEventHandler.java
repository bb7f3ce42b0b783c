package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.Input;
import io.aplomb.cluster.controller.NodeMessage;
import io.aplomb.cluster.heartbeat.DownCause;
import io.aplomb.cluster.heartbeat.LinkListener;
import io.aplomb.cluster.heartbeat.LinkLoss;
import io.aplomb.cluster.store.Store;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Listener that turns the failure detector's notifications into controller inputs and log events.
 * Called on the detector thread; never blocks.
 */
final class LinkEventHandler implements LinkListener {
    private final String self;
    private final ControlLoop loop;
    private final EventLog events;
    private final ClusterEventEmitter emitter;
    private final Supplier<@Nullable Store> store;

    /**
     * Creates the listener of the node {@code self}.
     *
     * @param store returns the current store, or null if it has not been opened yet
     */
    LinkEventHandler(
            String self,
            ControlLoop loop,
            EventLog events,
            ClusterEventEmitter emitter,
            Supplier<@Nullable Store> store) {
        this.self = self;
        this.loop = loop;
        this.events = events;
        this.emitter = emitter;
        this.store = store;
    }

    @Override
    public void peerUp(String peer) {
        loop.submit(new Input.PeerUp(peer));
    }

    @Override
    public void peerDown(String peer, DownCause cause, long silentNs) {
        emitter.peerDown(peer, cause, silentNs);
        Input.Loss loss =
                switch (cause) {
                    case PROCESS_DEATH -> Input.Loss.PROCESS_DEATH;
                    case GOODBYE -> Input.Loss.GOODBYE;
                    case SILENCE, GIVEN_UP, REMOVED -> Input.Loss.SILENCE;
                };
        loop.submit(new Input.PeerDown(peer, loss));
        Store known = store.get();
        if (known != null) {
            // the links start before the store
            Thread.ofVirtual().start(() -> known.onPeerDead(peer));
        }
    }

    @Override
    public void linkDown(String peer, int link, LinkLoss reason) {
        emitter.link(peer, link, false);
        event(NodeEvent.Kind.LINK, peer, "link " + link + " is lost: " + reason);
    }

    @Override
    public void linkUp(String peer, int link) {
        emitter.link(peer, link, true);
        event(NodeEvent.Kind.LINK, peer, "link " + link + " works");
    }

    private void event(NodeEvent.Kind kind, String peer, String text) {
        long nowMs = System.currentTimeMillis();
        Thread.ofVirtual().start(() -> events.add(new NodeEvent(nowMs, kind, self, peer, text)));
    }

    @Override
    public void message(String peer, byte[] bytes) {
        NodeMessage message = NodeMessage.decode(bytes);
        if (message != null) {
            loop.submit(new Input.Received(peer, message));
        }
    }
}
