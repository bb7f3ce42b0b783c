package io.aplomb.storage.mirror.node;

import io.aplomb.api.event.EventKind;
import io.aplomb.base.RefusedException;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ReplicatedValue;
import io.aplomb.cluster.node.ResourceStates;
import io.aplomb.cluster.node.ValueEvents;
import io.aplomb.cluster.node.ValueType;
import io.aplomb.storage.mirror.Mirror;
import io.aplomb.storage.mirror.MirrorChange;
import io.aplomb.storage.mirror.MirrorCodec;
import io.aplomb.storage.mirror.MirrorEvent;
import io.aplomb.storage.mirror.MirrorTransitions;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The committed state of one mirror, in the cluster's store. Thread-safe. */
public record MirrorStore(ClusterNode node, String name) {

    private static final ValueType<Mirror> TYPE =
            ValueType.of(MirrorAgent.TYPE, MirrorCodec::encode, MirrorCodec::decode)
                    .withEvents(MirrorStore::events)
                    .withRoles((mirror, _) -> roles(mirror));

    /** Returns the names of the cluster's mirrors. */
    public static List<String> names(ClusterState state) {
        return ResourceStates.names(state, MirrorAgent.TYPE);
    }

    /** A mirror, and the sessions of its online nodes by name, as of one commit. */
    public record View(Mirror mirror, Map<String, Long> sessions) {

        public Optional<String> receiver() {
            return mirror.activeReceiver(sessions);
        }
    }

    private ReplicatedValue<Mirror> value() {
        return new ReplicatedValue<>(node, TYPE, name);
    }

    boolean exists() {
        return value().read().isPresent();
    }

    /** Returns what this node has last applied. */
    public View view() {
        ClusterState state = node.state();
        Mirror mirror = TYPE.read(state, name).orElseThrow();
        return new View(mirror, sessions(state, mirror));
    }

    private static Map<String, Long> sessions(ClusterState state, Mirror mirror) {
        Map<String, Long> sessions = new HashMap<>();
        // The sessions of another site are unknown, and none of its nodes is a receiver here.
        mirror.remote()
                .ifPresent(remote -> remote.online().forEach(each -> sessions.put(each, 0L)));
        mirror.nodes().stream()
                .filter(state::isUp)
                .forEach(each -> sessions.put(each, state.sessionId(each)));
        return sessions;
    }

    /** Returns the state as this node knows it. The mirror must exist. */
    public Mirror mirror() {
        return value().read().orElseThrow();
    }

    /** Commits a new mirror. It replaces the state of one whose resource was deleted. */
    public void create(Mirror mirror) throws IOException, InterruptedException {
        value().create(mirror);
    }

    /**
     * Commits a change, unless it leaves the mirror as it is, and returns the result.
     *
     * @throws IOException if the change is refused or the outcome is unknown
     */
    public Mirror commit(MirrorChange change) throws IOException, InterruptedException {
        try {
            return value().update(known -> Optional.of(apply(known.orElseThrow(), change)))
                    .value()
                    .orElseThrow();
        } catch (RefusedException refused) {
            throw new IOException(refused.getMessage(), refused);
        }
    }

    private Mirror apply(Mirror known, MirrorChange change) throws RefusedException {
        return MirrorTransitions.apply(
                known, change, sessions(node.state(), known), System.currentTimeMillis());
    }

    private static void events(Mirror before, Mirror after, ValueEvents events) {
        for (MirrorEvent each : after.history()) {
            if (each.number() > before.history().getLast().number()) {
                if (each.kind().isAlert()) {
                    events.alert(after.name(), "mirror-" + each.kind().label(), each.text());
                }
                events.timeline(kind(each), after.name(), each.text());
            }
        }
    }

    private static @Nullable EventKind kind(MirrorEvent event) {
        return switch (event.kind()) {
            case SWITCHOVER, FAILOVER -> EventKind.MIRROR_REVERSED;
            case HELD, LAGGING -> EventKind.MIRROR_BEHIND;
            case RESUMED, CAUGHT_UP -> EventKind.MIRROR_RESUMED;
            case CREATED,
                    REJOINED,
                    DIVERGED,
                    REPAIRED,
                    SWITCHOVER_STARTED,
                    SWITCHOVER_CANCELLED,
                    UNKNOWN ->
                    null;
        };
    }

    private static ValueType.Roles roles(Mirror mirror) {
        String promoted =
                mirror.isReversing() || mirror.remote().isPresent()
                        ? ""
                        : mirror.source().nodes().getFirst();
        return new ValueType.Roles(
                promoted,
                !promoted.isEmpty(),
                mirror.remote().isPresent() ? List.of() : mirror.target().nodes());
    }
}
