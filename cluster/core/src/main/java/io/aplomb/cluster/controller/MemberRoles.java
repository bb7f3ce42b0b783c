package io.aplomb.cluster.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Decides which members vote. Pure. */
public final class MemberRoles {
    /** More voters would add little and slow down every commit. */
    public static final int MAX_VOTERS = 5;

    private MemberRoles() {}

    /** Returns the role of a node that is added to a cluster with the given number of voters. */
    public static Member.Kind forNewNode(int voters) {
        return voters < MAX_VOTERS ? Member.Kind.VOTER : Member.Kind.LISTENER;
    }

    /**
     * Returns the membership without a member. Listeners are promoted, in order, until there are
     * {@value #MAX_VOTERS} voters again.
     *
     * @param isUp whether a node is online; a listener that is not cannot be promoted
     */
    public static Membership without(Membership before, String name, Predicate<String> isUp) {
        List<Member> members = new ArrayList<>(before.members());
        members.removeIf(member -> member.name().equals(name));
        long voters = members.stream().filter(Member::votes).count();
        for (int i = 0; i < members.size() && voters < MAX_VOTERS; i++) {
            Member member = members.get(i);
            if (!member.votes() && isUp.test(member.name())) {
                members.set(i, member.withKind(Member.Kind.VOTER));
                voters++;
            }
        }
        return new Membership(before.cluster(), before.id(), before.generation(), members);
    }
}
