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
 * Changes who belongs to the cluster, one node at a time, so that any majority of before shares a
 * voter with any of after: who comes is agreed on first and then gets its copy of the store, who
 * goes gives its copy back first.
 */
final class MembershipSteps {
    /** A new node has to catch up. */
    private static final long STEP_S = 100;

    private final ClusterNode node;
    private final Store store;

    MembershipSteps(ClusterNode node, Store store) {
        this.node = node;
        this.store = store;
    }

    /** Refused when the members are not the known ones, or are changed by others on the way. */
    Reply become(Membership known, Membership target)
            throws InterruptedException, ExecutionException, TimeoutException {
        // Agreed on once more: the store gives back who goes before that is agreed on.
        Reply reply = agree(known, known);
        Membership now = known;
        for (Member member : known.members()) {
            boolean stays = target.find(member.name()).filter(it -> same(it, member)).isPresent();
            if (!stays && reply instanceof Reply.Accepted) {
                Membership next = without(now, member);
                store.setMembers(Places.store(next)).get(STEP_S, TimeUnit.SECONDS);
                reply = agree(now, next);
                now = next;
            }
        }
        for (Member member : target.members()) {
            boolean there = now.find(member.name()).equals(Optional.of(member));
            if (!there && reply instanceof Reply.Accepted) {
                Membership next = with(now, member);
                reply = agree(now, next);
                if (reply instanceof Reply.Accepted) {
                    store.setMembers(Places.store(next)).get(STEP_S, TimeUnit.SECONDS);
                }
                now = next;
            }
        }
        if (reply instanceof Reply.Refused) {
            // Whatever was done of it: the store has those whom the cluster agreed on.
            Membership agreed = node.settled().get(STEP_S, TimeUnit.SECONDS).membership();
            store.setMembers(Places.store(agreed)).get(STEP_S, TimeUnit.SECONDS);
        }
        return reply;
    }

    /** Whether it is the same machine with the same data, whatever part it takes. */
    private static boolean same(Member one, Member other) {
        return one.identity().equals(other.identity());
    }

    private Reply agree(Membership known, Membership next)
            throws InterruptedException, ExecutionException, TimeoutException {
        return node.submit(new Command.ChangeMembership(known, next)).get(STEP_S, TimeUnit.SECONDS);
    }

    private static Membership without(Membership membership, Member gone) {
        List<Member> members = new ArrayList<>(membership.members());
        members.removeIf(member -> member.name().equals(gone.name()));
        return new Membership(
                membership.cluster(), membership.id(), membership.generation(), members);
    }

    private static Membership with(Membership membership, Member added) {
        List<Member> members = new ArrayList<>(without(membership, added).members());
        members.add(added);
        return new Membership(
                membership.cluster(), membership.id(), membership.generation(), members);
    }
}
