package io.aplomb.databases.mysql.galera;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.ServerProblem.Kind;
import io.aplomb.api.platform.ServerProblems;
import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.Settings;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the choice of the donors. The writer is "a". */
final class GaleraProcessTest {
    private static final Member.Status STREAMING =
            new Member.Status(Member.State.STREAMING, 1, 1, ServerProblems.NONE);

    private static final ReplicaSet SET =
            ReplicaSet.create(
                    new Settings("db", Engine.GALERA, Map.of()),
                    "a",
                    Stream.of("a", "b", "c", "d")
                            .map(node ->
                                    new Member(
                                            node,
                                            Member.Tags.DEFAULT,
                                            STREAMING,
                                            Member.Request.NONE))
                            .toList());

    @Test
    void donors_equalData_preferTheReplicas_andAllowTheWriter() {
        assertThat(GaleraProcess.donors(SET, "b")).isEqualTo("c,d,");
    }

    @Test
    void donors_neverIncludeAReplicaWhoseDataDiffers() {
        ReplicaSet one = differing(SET, "c");

        assertThat(GaleraProcess.donors(one, "b")).isEqualTo("d,a");
        assertThat(GaleraProcess.donors(differing(one, "d"), "b")).isEqualTo("a");
    }

    @Test
    void donors_preferTheWriter_toAReplicaThatIsJoiningToo() {
        ReplicaSet set =
                SET.withMember("c", each -> each.with(Member.State.JOINING))
                        .withMember("d", each -> each.with(Member.Status.UNKNOWN));

        assertThat(GaleraProcess.donors(set, "b")).isEqualTo("a,");
    }

    private static ReplicaSet differing(ReplicaSet set, String node) {
        return set.withMember(
                node,
                each ->
                        each.with(
                                ServerProblems.of(
                                        Kind.DATA_DIFFERS, "a", "orders", "aplomb db clone")));
    }
}
