package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Changes the cluster membership one node at a time, so that every majority before a step overlaps
 * every majority after it. A new member is committed first and then added to the store, if need be
 * by {@link MembershipRepair}. A departing member is removed from the store first, after its
 * session has ended.
 */
final class MembershipSteps {
    /** Timeout of one step, long enough for a new node to catch up. */
    private static final long STEP_TIMEOUT_S = 100;

    private final ClusterNode node;
    private final Store store;

    MembershipSteps(ClusterNode node, Store store) {
        this.node = node;
        this.store = store;
    }

    /**
     * Changes the membership to the target. Refused if it differs from {@code known} or is changed
     * concurrently.
     */
    Reply changeTo(Membership known, Membership target)
            throws InterruptedException, ExecutionException, TimeoutException {
        // Validate with a no-op change first, because the store removes a member before the
        // removal is committed.
        Reply reply = commit(known, known);
        Membership now = known;
        for (Member member : known.members()) {
            boolean stays = target.find(member.name()).filter(it -> same(it, member)).isPresent();
            if (!stays && reply instanceof Reply.Accepted) {
                Membership next = afterDeparture(now, member, target);
                boolean rejoins =
                        target.find(member.name())
                                .filter(it -> isSameMachine(it, member))
                                .isPresent();
                reply = remove(member, !rejoins, now, next);
                now = next;
            }
        }
        for (Member member : target.members()) {
            boolean unchanged = known.find(member.name()).equals(Optional.of(member));
            if (!unchanged && reply instanceof Reply.Accepted) {
                Membership next = with(now, member);
                reply = next.equals(now) ? reply : commit(now, next);
                if (reply instanceof Reply.Accepted) {
                    store.setMembers(MembershipConversions.store(next))
                            .get(STEP_TIMEOUT_S, TimeUnit.SECONDS);
                }
                now = next;
            }
        }
        if (reply instanceof Reply.Refused) {
            // Undo any partial change, so that the store matches the committed membership.
            Membership committed =
                    node.currentState().get(STEP_TIMEOUT_S, TimeUnit.SECONDS).membership();
            store.setMembers(MembershipConversions.store(committed))
                    .get(STEP_TIMEOUT_S, TimeUnit.SECONDS);
        }
        return reply;
    }

    /**
     * Returns the membership after a member has left. A reinstalled or rejoining machine takes its
     * place in the same commit, so that the node keeps its attributes and unguarded resources.
     */
    private static Membership afterDeparture(Membership now, Member member, Membership target) {
        return target.find(member.name())
                .map(successor -> with(now, successor))
                .orElseGet(() -> without(now, member));
    }

    /**
     * Removes a member.
     *
     * @param mayRunResources false for a node that has stopped them to rejoin a new generation
     */
    private Reply remove(Member member, boolean mayRunResources, Membership now, Membership next)
            throws InterruptedException, ExecutionException, TimeoutException {
        Optional<Reply.Refused> refusal =
                mayRunResources ? awaitSessionEnd(member) : Optional.empty();
        if (refusal.isEmpty()) {
            store.setMembers(MembershipConversions.store(without(now, member)))
                    .get(STEP_TIMEOUT_S, TimeUnit.SECONDS);
            // It may have started another session just before it was removed from the store.
            refusal = mayRunResources ? awaitSessionEnd(member) : refusal;
        }
        return refusal.isPresent() ? refusal.get() : commit(now, next);
    }

    private Optional<Reply.Refused> awaitSessionEnd(Member member)
            throws InterruptedException, ExecutionException, TimeoutException {
        node.currentState().get(STEP_TIMEOUT_S, TimeUnit.SECONDS);
        return SessionEnd.await(node, member.name(), SessionEnd.TIMEOUT);
    }

    private static boolean isSameMachine(Member one, Member other) {
        return one.certificateId().equals(other.certificateId());
    }

    /** Returns whether two members are the same machine with the same data, regardless of role. */
    private static boolean same(Member one, Member other) {
        return one.identity().equals(other.identity());
    }

    private Reply commit(Membership known, Membership next)
            throws InterruptedException, ExecutionException, TimeoutException {
        return node.submit(new Command.ChangeMembership(known, next))
                .get(STEP_TIMEOUT_S, TimeUnit.SECONDS);
    }

    private static Membership without(Membership membership, Member removed) {
        List<Member> members = new ArrayList<>(membership.members());
        members.removeIf(member -> member.name().equals(removed.name()));
        return new Membership(
                membership.cluster(), membership.id(), membership.generation(), members);
    }

    private static Membership with(Membership membership, Member added) {
        List<Member> members = new ArrayList<>(membership.members());
        members.replaceAll(member -> member.name().equals(added.name()) ? added : member);
        if (!members.contains(added)) {
            members.add(added);
        }
        return new Membership(
                membership.cluster(), membership.id(), membership.generation(), members);
    }
}
