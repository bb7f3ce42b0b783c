package io.aplomb.databases.node;

import io.aplomb.api.platform.WritePermission;
import io.aplomb.api.route.Route;
import io.aplomb.base.RefusedException;
import io.aplomb.cluster.alert.AlertEvent.ResourceNotice;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.controller.ResourceState;
import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ResourceStates;
import io.aplomb.cluster.schedule.ManagedResources;
import io.aplomb.databases.failover.Change;
import io.aplomb.databases.failover.Facts;
import io.aplomb.databases.failover.Transitions;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.ReplicaSetCodec;
import java.io.IOException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The committed state of one replica set, in the cluster's store. Thread-safe. */
public final class SetStore {
    /** Each refusal means that another node has committed, so few attempts are needed. */
    private static final int MAX_ATTEMPTS = 50;

    /** A name that no node can have. */
    private static final String NO_NODE = "(none)";

    private final ClusterNode node;
    private final String name;
    private final Function<String, WritePermission> permissions;

    // The following fields are guarded by this.
    private @Nullable Decoded decoded;
    private @Nullable Maintenance maintenance;
    private long phaseSinceNs;

    private record Decoded(ResourceState stored, ReplicaSet set) {}

    private record Maintenance(Element configuration, ManagedResources resources) {}

    /** Creates the view of a set that exists, or is about to be {@linkplain #create created}. */
    public SetStore(ClusterNode node, String name) {
        this(node, name, _ -> WritePermission.GRANTED);
    }

    /** Creates the view of a member, which decides nothing that its site does not permit. */
    SetStore(ClusterNode node, String name, Function<String, WritePermission> permissions) {
        this.permissions = permissions;
        this.node = node;
        this.name = name;
    }

    /** Returns the names of the sets that have a resource in the configuration. */
    public static List<String> names(ClusterState state) {
        return ResourceStates.names(state, DatabaseAgent.TYPE);
    }

    /** Returns the set as this node has last applied it. */
    public synchronized ReplicaSet set() {
        return current(node.state()).set();
    }

    private synchronized Decoded current(ClusterState state) {
        ResourceState stored = Objects.requireNonNull(state.resourceStates().get(name), name);
        Decoded known = decoded;
        if (known != null && known.stored().equals(stored)) {
            return known;
        }
        Decoded fresh = new Decoded(stored, ReplicaSetCodec.decode(stored.value()));
        if (known == null || !Term.of(known.set()).equals(Term.of(fresh.set()))) {
            phaseSinceNs = System.nanoTime();
        }
        decoded = fresh;
        return fresh;
    }

    /** Returns whether nothing may happen automatically in the whole set. */
    public synchronized boolean isPaused() {
        return isPausedOn(set().primary()) || permissions.apply(name) == WritePermission.UNKNOWN;
    }

    /**
     * Returns whether a set still has a primary or an election, although its site may not write.
     */
    boolean mustSuspend(ReplicaSet set) {
        return !set.isPassive() && permissions.apply(name) == WritePermission.DENIED;
    }

    /** Returns whether the set's resource, or a node, is in maintenance. */
    synchronized boolean isPausedOn(String member) {
        ClusterState state = node.state();
        Maintenance known = maintenance;
        if (known == null || !known.configuration().equals(state.configuration())) {
            OffsetDateTime now = OffsetDateTime.now(ZoneOffset.UTC);
            known =
                    new Maintenance(
                            state.configuration(), ManagedResources.of(state.cib(), "", now));
            maintenance = known;
        }
        return known.resources().unmanaged().contains(name)
                || known.resources().nodesInMaintenance().contains(member);
    }

    /** Commits a new set. It replaces the state of a set whose resource was deleted. */
    public void create(ReplicaSet set) throws IOException, InterruptedException {
        ResourceState known = node.state().resourceStates().get(name);
        if (submit(known == null ? 0 : known.version(), set.primary(), set, List.of())
                instanceof Reply.Refused refused) {
            throw new IOException(refused.reason());
        }
    }

    /**
     * Commits a change and its consequences, unless they leave the set as it is.
     *
     * @return whether the set has changed
     * @throws IOException if the outcome is unknown
     */
    public boolean commit(Change change)
            throws RefusedException, IOException, InterruptedException {
        return commit(change, false);
    }

    /** Commits even without a change, so that no delayed command of this node can succeed later. */
    void commitAlways(Change change) throws RefusedException, IOException, InterruptedException {
        boolean _ = commit(change, true);
    }

    private boolean commit(Change change, boolean always)
            throws RefusedException, IOException, InterruptedException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Decoded known;
            ReplicaSet next;
            synchronized (this) {
                ClusterState state = node.state();
                known = current(state);
                Facts facts = facts(state, known.set());
                // A primary that is killed because of the ticket must not cause an election.
                ReplicaSet base =
                        mustSuspend(known.set())
                                ? Transitions.apply(known.set(), new Change.Suspend(false), facts)
                                : known.set();
                next = Transitions.apply(base, change, facts);
            }
            if (!always && next.equals(known.set())) {
                return false;
            }
            Announcements announcements = Announcements.between(known.set(), next);
            ResourceState stored = known.stored();
            if (submit(stored.version(), stored.primary(), next, announcements.notices())
                    instanceof Reply.Accepted) {
                announcements.emit(node.eventSink());
                return true;
            }
        }
        throw new IOException("the state of " + name + " keeps changing");
    }

    private synchronized Facts facts(ClusterState state, ReplicaSet set) {
        Map<String, Long> sessions = new HashMap<>();
        for (Member member : set.members()) {
            if (state.isUp(member.node())) {
                sessions.put(member.node(), state.sessionId(member.node()));
            }
        }
        long ageMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - phaseSinceNs);
        boolean paused =
                isPausedOn(set.primary()) || permissions.apply(name) == WritePermission.UNKNOWN;
        return new Facts(sessions, paused, System.currentTimeMillis(), ageMs);
    }

    /**
     * The scheduler's promoted role moves only when the new primary serves. Its actions take about
     * ten commits, which would delay those of the promotion.
     *
     * @param promoted the node that has had the role so far
     */
    private Reply submit(
            long version, String promoted, ReplicaSet set, List<ResourceNotice> notices)
            throws IOException, InterruptedException {
        Map<String, Route.Role> roles = set.roles();
        boolean serves = roles.containsKey(set.primary());
        // With an empty name, the state would have no roles.

        String retained = set.isPassive() ? NO_NODE : promoted;
        ResourceState state =
                new ResourceState(
                        version + 1,
                        ReplicaSetCodec.encode(set),
                        serves ? set.primary() : retained,
                        serves,
                        roles.keySet().stream()
                                .filter(each -> !each.equals(set.primary()))
                                .toList());
        return ResourceStates.submit(node, new Command.SetResourceState(name, state, notices));
    }
}
