package io.aplomb.cluster.controller;

import io.aplomb.cluster.alert.Bulletin;
import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.schedule.NodeStates;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * All that the cluster has agreed on. Changed by {@link StateMachine} alone, in the same way on
 * every node.
 *
 * @param cib the cluster information base: configuration, and status as the scheduler reads it
 * @param membership who belongs to the cluster
 * @param sessions of nodes, by name
 * @param pending orders without an answer, in the order in which they were given
 * @param history states that the configuration had, the newest last
 * @param fencings what was fenced, the newest last
 * @param documents configurations of other parts, by name
 * @param leader the node that leads; empty before the first
 * @param term since which it does
 * @param bulletin what is to be told to recipients of alerts
 * @param departed identities of certificates of machines that belonged to the cluster and do not
 *     any more
 */
public record ClusterState(
        Element cib,
        Membership membership,
        Map<String, NodeSession> sessions,
        List<PendingOrder> pending,
        List<ConfigurationVersion> history,
        List<FencingRecord> fencings,
        Map<String, StoredDocument> documents,
        String leader,
        long term,
        Bulletin bulletin,
        Set<String> departed) {

    /** Older states of the configuration are forgotten beyond this many. */
    static final int MAX_HISTORY = 100;

    /** Older attempts to fence are forgotten beyond this many. */
    static final int MAX_FENCINGS = 100;

    /** Keeps copies. */
    public ClusterState {
        sessions = Collections.unmodifiableMap(new LinkedHashMap<>(sessions));
        pending = List.copyOf(pending);
        history = List.copyOf(history);
        fencings = List.copyOf(fencings);
        documents = Collections.unmodifiableMap(new LinkedHashMap<>(documents));
        departed = Collections.unmodifiableSet(new TreeSet<>(departed));
    }

    /** That of a cluster in which nothing has happened yet. */
    public static ClusterState initial(Membership membership) {
        return new ClusterState(
                Cibs.empty(membership),
                membership,
                Map.of(),
                List.of(),
                List.of(),
                List.of(),
                Map.of(),
                "",
                0,
                Bulletin.EMPTY,
                Set.of());
    }

    /** The configuration's version: {@code admin_epoch.epoch}. */
    public String version() {
        return cib.attribute("admin_epoch", "0") + '.' + cib.attribute("epoch", "0");
    }

    /** The configuration section. */
    public Element configuration() {
        return cib.childOrEmpty("configuration");
    }

    /** The session of a node, or null before it came first. */
    public @Nullable NodeSession session(String node) {
        return sessions.get(node);
    }

    /** How often a node has come so far. */
    public long sessionNumber(String node) {
        NodeSession session = sessions.get(node);
        return session == null ? 0 : session.number();
    }

    /** Whether a node is there. */
    public boolean isUp(String node) {
        NodeSession session = sessions.get(node);
        return session != null && session.up();
    }

    /** A property of the cluster, or null. */
    public @Nullable String property(String name) {
        return Cibs.property(cib, name);
    }

    /** A state on its way from one to the next: the one place that knows all parts. */
    private static final class Draft {
        private Element cib;
        private Membership membership;
        private Map<String, NodeSession> sessions;
        private List<PendingOrder> pending;
        private List<ConfigurationVersion> history;
        private List<FencingRecord> fencings;
        private Map<String, StoredDocument> documents;
        private String leader;
        private long term;
        private Bulletin bulletin;
        private Set<String> departed;

        Draft(ClusterState from) {
            cib = from.cib;
            membership = from.membership;
            sessions = from.sessions;
            pending = from.pending;
            history = from.history;
            fencings = from.fencings;
            documents = from.documents;
            leader = from.leader;
            term = from.term;
            bulletin = from.bulletin;
            departed = from.departed;
        }

        ClusterState state() {
            return new ClusterState(
                    cib,
                    membership,
                    sessions,
                    pending,
                    history,
                    fencings,
                    documents,
                    leader,
                    term,
                    bulletin,
                    departed);
        }
    }

    private ClusterState changed(Consumer<Draft> change) {
        Draft draft = new Draft(this);
        change.accept(draft);
        return draft.state();
    }

    /** The same with another information base. */
    public ClusterState with(Element changed) {
        return changed(draft -> draft.cib = changed);
    }

    ClusterState with(Bulletin changed) {
        return changed(draft -> draft.bulletin = changed);
    }

    /** The same with other members; who is none of them any more has departed. */
    ClusterState with(Membership changed) {
        Set<String> gone = new HashSet<>(departed);
        membership.members().forEach(member -> gone.add(member.certificateId()));
        changed.members().forEach(member -> gone.remove(member.certificateId()));
        return changed(
                draft -> {
                    draft.membership = changed;
                    draft.departed = gone;
                });
    }

    ClusterState withSession(String node, NodeSession session) {
        return changed(draft -> draft.sessions = with(sessions, node, session));
    }

    ClusterState withPending(List<PendingOrder> changed) {
        return changed(draft -> draft.pending = changed);
    }

    ClusterState withHistory(List<ConfigurationVersion> changed) {
        return changed(draft -> draft.history = changed);
    }

    ClusterState withFencings(List<FencingRecord> changed) {
        return changed(draft -> draft.fencings = changed);
    }

    ClusterState withDocument(StoredDocument document) {
        return changed(draft -> draft.documents = with(documents, document.name(), document));
    }

    ClusterState ledBy(String node, long since) {
        return changed(
                draft -> {
                    draft.leader = node;
                    draft.term = since;
                });
    }

    private static <T> Map<String, T> with(Map<String, T> all, String name, T one) {
        Map<String, T> changed = new LinkedHashMap<>(all);
        changed.put(name, one);
        return changed;
    }

    /** The same with what is known of a node changed; one update more is counted. */
    ClusterState withNode(String node, UnaryOperator<Element> change) {
        String id = Cibs.nodeId(cib, membership, node);
        return with(Cibs.counted(NodeStates.changed(cib, id, node, change)));
    }
}
