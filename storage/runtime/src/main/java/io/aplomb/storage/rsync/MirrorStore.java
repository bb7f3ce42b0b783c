package io.aplomb.storage.rsync;

import io.aplomb.api.event.EventKind;
import io.aplomb.base.RefusedException;
import io.aplomb.cluster.alert.AlertEvent.ResourceNotice;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.controller.ResourceState;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ResourceStates;
import io.aplomb.storage.mirror.Mirror;
import io.aplomb.storage.mirror.MirrorChange;
import io.aplomb.storage.mirror.MirrorCodec;
import io.aplomb.storage.mirror.MirrorEvent;
import io.aplomb.storage.mirror.MirrorTransitions;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The committed state of one mirror, in the cluster's store. Thread-safe. */
record MirrorStore(ClusterNode node, String name) {

    /** Each refusal means that another node has committed, so few attempts are needed. */
    private static final int MAX_ATTEMPTS = 50;

    static List<String> names(ClusterState state) {
        return ResourceStates.names(state, MirrorAgent.TYPE);
    }

    /** A mirror, and the sessions of its online nodes by name, as of one commit. */
    record View(long version, Mirror mirror, Map<String, Long> sessions) {

        Optional<String> receiver() {
            return mirror.activeReceiver(sessions);
        }
    }

    /** Returns what this node has last applied. */
    View view() {
        ClusterState state = node.state();
        ResourceState stored = Objects.requireNonNull(state.resourceStates().get(name), name);
        Mirror mirror = MirrorCodec.decode(stored.value());
        Map<String, Long> sessions = new HashMap<>();
        // The sessions of another site are unknown, and none of its nodes is a receiver here.
        mirror.remote()
                .ifPresent(remote -> remote.online().forEach(each -> sessions.put(each, 0L)));
        mirror.nodes().stream()
                .filter(state::isUp)
                .forEach(each -> sessions.put(each, state.sessionId(each)));
        return new View(stored.version(), mirror, sessions);
    }

    Mirror mirror() {
        return view().mirror();
    }

    /** Commits a new mirror. It replaces the state of one whose resource was deleted. */
    void create(Mirror mirror) throws IOException, InterruptedException {
        ResourceState known = node.state().resourceStates().get(name);
        if (submit(known == null ? 0 : known.version(), mirror, List.of())
                instanceof Reply.Refused refused) {
            throw new IOException(refused.reason());
        }
    }

    /**
     * Commits a change, unless it leaves the mirror as it is, and returns the result.
     *
     * @throws IOException if the change is refused or the outcome is unknown
     */
    Mirror commit(MirrorChange change) throws IOException, InterruptedException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            View known = view();
            Mirror next;
            try {
                next =
                        MirrorTransitions.apply(
                                known.mirror(),
                                change,
                                known.sessions(),
                                System.currentTimeMillis());
            } catch (RefusedException refused) {
                throw new IOException(refused.getMessage(), refused);
            }
            long last = known.mirror().history().getLast().number();
            List<MirrorEvent> events =
                    next.history().stream().filter(each -> each.number() > last).toList();
            if (next.equals(known.mirror())
                    || submit(known.version(), next, events) instanceof Reply.Accepted) {
                events.forEach(this::emit);
                return next;
            }
        }
        throw new IOException("the state of " + name + " keeps changing");
    }

    private void emit(MirrorEvent event) {
        EventKind kind =
                switch (event.kind()) {
                    case SWITCHOVER, FAILOVER -> EventKind.MIRROR_REVERSED;
                    case HELD, LAGGING -> EventKind.MIRROR_BEHIND;
                    case RESUMED, CAUGHT_UP -> EventKind.MIRROR_RESUMED;
                    case CREATED,
                            REJOINED,
                            DIVERGED,
                            REPAIRED,
                            SWITCHOVER_STARTED,
                            SWITCHOVER_CANCELLED ->
                            null;
                };
        if (kind != null) {
            node.eventSink().emit(kind, name, event.text());
        }
    }

    private Reply submit(long version, Mirror mirror, List<MirrorEvent> events)
            throws IOException, InterruptedException {
        String promoted =
                mirror.isReversing() || mirror.remote().isPresent()
                        ? ""
                        : mirror.source().nodes().getFirst();
        ResourceState state =
                new ResourceState(
                        version + 1,
                        MirrorCodec.encode(mirror),
                        promoted,
                        !promoted.isEmpty(),
                        mirror.remote().isPresent() ? List.of() : mirror.target().nodes());
        List<ResourceNotice> notices =
                events.stream()
                        .filter(each -> each.kind().isAlert())
                        .map(
                                each ->
                                        new ResourceNotice(
                                                name,
                                                node.self(),
                                                "mirror-" + each.kind().label(),
                                                each.text()))
                        .toList();
        return ResourceStates.submit(node, new Command.SetResourceState(name, state, notices));
    }
}
