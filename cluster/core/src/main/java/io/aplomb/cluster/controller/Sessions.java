package io.aplomb.cluster.controller;

import static io.aplomb.cluster.controller.StateMachine.accepted;
import static io.aplomb.cluster.controller.StateMachine.refused;

import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.schedule.NodeStates;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The part of the state machine that starts, resumes, revokes and ends node sessions. Pure. */
final class Sessions {
    private Sessions() {}

    static StateMachine.Applied start(ClusterState state, Command.NodeUp up) {
        String node = up.node();
        if (state.membership().find(node).isEmpty()) {
            return refused(state, "'" + node + "' does not belong to this cluster");
        }
        NodeSession known = state.session(node);
        if (known != null && known.up() && known.incarnation().equals(up.incarnation())) {
            return accepted(state);
        }
        if (state.beingFenced().contains(node)) {
            return refused(state, "'" + node + "' is being fenced");
        }
        // Unguarded resources stay so until the new session has probed them.
        Set<String> unguarded = known == null ? Set.of() : known.terms().unguarded();
        NodeSession session =
                NodeSession.started(
                        state.sessionNumber(node) + 1,
                        up.incarnation(),
                        LeaseTerms.current(state, node, unguarded));
        ClusterState changed = withoutPending(state, node).withSession(node, session);
        return accepted(
                runsResources(state, node)
                        ? changed.withNode(node, status -> online(status, up.attributes()))
                        : changed);
    }

    private static Element online(Element status, Map<String, String> attributes) {
        Element fresh =
                status.withoutChildren(child -> child.is("lrm") || child.is("transient_attributes"))
                        .with("in_ccm", "true")
                        .with("crmd", "online")
                        .with("join", "member")
                        .with("expected", "member")
                        .with("crm-debug-origin", "aplomb");
        for (Map.Entry<String, String> attribute : attributes.entrySet()) {
            fresh = Cibs.withTransient(fresh, attribute.getKey(), attribute.getValue());
        }
        return fresh;
    }

    static StateMachine.Applied resume(ClusterState state, Command.ResumeSession resume) {
        NodeSession session = state.session(resume.node());
        if (session == null || !session.up() || state.sessionId(resume.node()) != resume.id()) {
            return ended(state, resume.node());
        }
        return accepted(
                session.incarnation().equals(resume.incarnation())
                        ? state
                        : state.withSession(
                                resume.node(), session.resumedBy(resume.incarnation())));
    }

    static StateMachine.Applied revoke(ClusterState state, Command.RevokeSession revoke) {
        NodeSession session = state.session(revoke.node());
        if (session == null || !session.up() || session.number() != revoke.session()) {
            return ended(state, revoke.node());
        }
        return accepted(state.withSession(revoke.node(), session.withRevoked(revoke.revoked())));
    }

    static StateMachine.Applied end(ClusterState state, Command.NodeDown down) {
        String node = down.node();
        NodeSession session = state.session(node);
        if (session == null || !session.up() || session.number() != down.session()) {
            return ended(state, node);
        }
        boolean stillRevoked = session.revoked() && session.revocations() == down.revocation();
        if (down.revocation() != Command.NodeDown.UNCONDITIONAL && !stillRevoked) {
            return refused(state, "'" + node + "' may have received a new lease");
        }
        if (!down.clean() && session.terms().freezes()) {
            session =
                    session.withTerms(
                            session.terms()
                                    .withUnguardedAdded(NodeResources.of(state, node).active()));
        }
        ClusterState changed = withoutPending(state, node).withSession(node, session.ended());
        return accepted(
                runsResources(state, node)
                        ? changed.withNode(node, down.clean() ? NodeStates::down : Sessions::lost)
                        : changed);
    }

    private static Element lost(Element status) {
        return status.with("in_ccm", "false")
                .with("crmd", "offline")
                .with("join", "member")
                .with("expected", "member");
    }

    /**
     * Ends the session of a node that was fenced.
     *
     * @param off whether the machine is known to have been off, as opposed to its lease having
     *     expired
     */
    static ClusterState fenced(ClusterState state, String node, boolean off) {
        NodeSession session = state.session(node);
        ClusterState changed = state;
        if (session != null) {
            LeaseTerms terms = off ? session.terms().withUnguarded(Set.of()) : session.terms();
            changed = state.withSession(node, session.withTerms(terms).ended());
        }
        return withoutPending(changed, node).withNode(node, NodeStates::down);
    }

    static StateMachine.Applied setTerms(ClusterState state, Command.SetLeaseTerms set) {
        NodeSession session = state.session(set.node());
        if (session == null || !session.up() || session.number() != set.session()) {
            return ended(state, set.node());
        }
        return session.termsVersion() == set.expectedVersion()
                ? accepted(state.withSession(set.node(), session.withTerms(set.terms())))
                : refused(state, "the lease terms of '" + set.node() + "' have changed");
    }

    /** Adds a change of the configuration or the membership to the terms of all sessions. */
    static ClusterState withChangedTerms(ClusterState before, ClusterState after) {
        // A new generation starts only when the other nodes are known, or declared, to be off.
        boolean newGeneration = before.membership().generation() != after.membership().generation();
        ClusterState changed = after;
        for (Map.Entry<String, NodeSession> each : after.sessions().entrySet()) {
            String node = each.getKey();
            NodeSession session = each.getValue();
            if (after.membership().find(node).isEmpty()) {
                if (session.up() || !session.terms().unguarded().isEmpty()) {
                    LeaseTerms none = session.terms().withUnguarded(Set.of());
                    changed = changed.withSession(node, session.withTerms(none).ended());
                }
            } else if (session.up()) {
                LeaseTerms now = LeaseTerms.current(after, node, session.terms().unguarded());
                LeaseTerms terms = newGeneration ? now : now.union(session.terms());
                changed = changed.withSession(node, session.withTerms(terms));
            }
        }
        return changed;
    }

    private static boolean runsResources(ClusterState state, String node) {
        return state.membership().find(node).filter(Member::runsResources).isPresent();
    }

    private static ClusterState withoutPending(ClusterState state, String node) {
        List<PendingRequest> pending = new ArrayList<>(state.pending());
        pending.removeIf(request -> request.node().equals(node));
        return state.withPending(pending);
    }

    private static StateMachine.Applied ended(ClusterState state, String node) {
        return refused(state, "that session of '" + node + "' has already ended");
    }
}
