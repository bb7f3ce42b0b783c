package io.aplomb.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MemberRolesTest {
    private static Member member(int number) {
        Member.Kind kind = MemberRoles.forNewNode(number - 1);
        return new Member("n" + number, number, "u", kind, List.of("10.0.0." + number), 1, 2);
    }

    private static Membership cluster(int nodes) {
        return new Membership(
                "c",
                "id",
                1,
                IntStream.rangeClosed(1, nodes).mapToObj(MemberRolesTest::member).toList());
    }

    private static List<String> voters(Membership membership) {
        return membership.members().stream().filter(Member::votes).map(Member::name).toList();
    }

    @Test
    void cluster_ofThirtyTwo_hasFiveVoters_andIsTheLargest() {
        assertThat(cluster(32).voters()).isEqualTo(5);
        assertThat(cluster(32).validationError()).isEmpty();
        assertThat(cluster(33).validationError()).contains("a cluster can have at most 32 nodes");
    }

    @Test
    void removedVoter_isReplacedByTheFirstListenerThatIsUp() {
        Membership after = MemberRoles.without(cluster(9), "n2", name -> !name.equals("n6"));

        assertThat(voters(after)).containsExactly("n1", "n3", "n4", "n5", "n7");
        assertThat(after.members()).hasSize(8);
    }

    @Test
    void removedListener_changesNoVote() {
        assertThat(voters(MemberRoles.without(cluster(9), "n8", _ -> true)))
                .isEqualTo(voters(cluster(9)));
    }
}
