package io.aplomb.vip.lvs.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.vip.lvs.VirtualServerBuilder;
import io.aplomb.vip.lvs.pool.Pool.Target;
import io.aplomb.vip.lvs.pool.PoolEffect.PoolChanged;
import io.aplomb.vip.lvs.pool.PoolEffect.QuorumGained;
import io.aplomb.vip.lvs.pool.PoolEffect.QuorumLost;
import io.aplomb.vip.lvs.pool.PoolEffect.ServerDown;
import io.aplomb.vip.lvs.pool.PoolEffect.ServerUp;
import io.aplomb.vip.model.Checker;
import io.aplomb.vip.model.Script;
import io.aplomb.vip.model.VirtualServer;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Tests against keepalived.conf(5), "Virtual server(s)", and the observed behaviour of keepalived
 * 2.2.7.
 */
class VirtualServerStateTest {

    @Test
    void start_serversThatAreUpUntilTheyFail_areServedAtOnce() {
        VirtualServerState state =
                new VirtualServerState(new VirtualServerBuilder().weights(3, 2).build());
        assertThat(state.start(false)).containsExactly(new PoolChanged(), new QuorumGained(5));
        assertThat(notifications(state)).isEqualTo("0*3 1*2");
    }

    @Test
    void start_alpha_serversWaitForTheirChecks() {
        VirtualServerState state =
                new VirtualServerState(new VirtualServerBuilder().alpha().build());
        assertThat(state.start(true))
                .containsExactly(new PoolChanged(), new ServerDown(0), new ServerDown(1));
        assertThat(notifications(state)).isEmpty();
        assertThat(state.onCheckChanged(1, 0, true, 0))
                .containsExactly(new PoolChanged(), new ServerUp(1), new QuorumGained(1));
        assertThat(notifications(state)).isEqualTo("1*1");
    }

    @Test
    void failure_removesTheServer_orInhibitsIt() {
        VirtualServerState removed = new VirtualServerState(new VirtualServerBuilder().build());
        removed.start(false);
        assertThat(removed.onCheckChanged(0, 0, false, 0))
                .containsExactly(new PoolChanged(), new ServerDown(0));
        assertThat(notifications(removed)).isEqualTo("1*1");

        VirtualServerState inhibited =
                new VirtualServerState(new VirtualServerBuilder().inhibit().build());
        inhibited.start(false);
        inhibited.onCheckChanged(0, 0, false, 0);
        assertThat(notifications(inhibited)).isEqualTo("0*0(failed) 1*1");
    }

    @Test
    void quorumLost_theSorryServerTakesThePlaceOfAll() {
        // As keepalived: "Lost quorum 2-0=2 > ...; Adding sorry server; Removing alive servers".
        VirtualServerState state =
                new VirtualServerState(
                        new VirtualServerBuilder()
                                .weights(1, 1, 1)
                                .quorum(2, 0)
                                .sorry(false)
                                .build());
        state.start(false);
        assertThat(state.onCheckChanged(0, 0, false, 0))
                .containsExactly(new PoolChanged(), new ServerDown(0));
        assertThat(state.onCheckChanged(1, 0, false, 0))
                .containsExactly(new PoolChanged(), new ServerDown(1), new QuorumLost(1));
        assertThat(notifications(state)).isEqualTo("3*1");
        assertThat(state.onCheckChanged(0, 0, true, 0))
                .containsExactly(new PoolChanged(), new ServerUp(0), new QuorumGained(2));
        assertThat(notifications(state)).isEqualTo("0*1 2*1");
    }

    @Test
    void quorumLost_withoutSorryServer_keepsLiveServers() {
        VirtualServerState state =
                new VirtualServerState(new VirtualServerBuilder().quorum(2, 0).build());
        state.start(false);
        assertThat(state.onCheckChanged(0, 0, false, 0))
                .containsExactly(new PoolChanged(), new ServerDown(0), new QuorumLost(1));
        assertThat(notifications(state)).isEqualTo("1*1");
    }

    @Test
    void hysteresis_movesBothThresholds() {
        // Gained at 3 + 1, lost below 3 - 1.
        VirtualServerState state =
                new VirtualServerState(
                        new VirtualServerBuilder()
                                .weights(1, 1, 1, 1)
                                .quorum(3, 1)
                                .alpha()
                                .build());
        state.start(false);
        for (int i = 0; i < 3; i++) {
            state.onCheckChanged(i, 0, true, 0);
        }
        assertThat(state.hasQuorum()).isFalse();
        assertThat(state.onCheckChanged(3, 0, true, 0)).contains(new QuorumGained(4));
        state.onCheckChanged(0, 0, false, 0);
        state.onCheckChanged(1, 0, false, 0);
        assertThat(state.hasQuorum()).isTrue();
        assertThat(state.onCheckChanged(2, 0, false, 0)).contains(new QuorumLost(1));
    }

    @Test
    void sorryServerInhibited_standsByWithWeightZero() {
        VirtualServerState state =
                new VirtualServerState(new VirtualServerBuilder().weights(1).sorry(true).build());
        state.start(false);
        assertThat(notifications(state)).isEqualTo("0*1 1*0(failed)");
        state.onCheckChanged(0, 0, false, 0);
        assertThat(notifications(state)).isEqualTo("1*1");
    }

    @Test
    void start_alphaWithSorryServer_theSorryServerServes() {
        VirtualServerState state =
                new VirtualServerState(new VirtualServerBuilder().alpha().sorry(false).build());
        assertThat(state.start(false)).containsExactly(new PoolChanged(), new QuorumLost(0));
        assertThat(notifications(state)).isEqualTo("2*1");
    }

    @Test
    void weight_aCheckSets_countsForPoolAndQuorum() {
        VirtualServerState state =
                new VirtualServerState(
                        new VirtualServerBuilder().weights(5, 1).quorum(4, 0).build());
        state.start(false);
        assertThat(state.onCheckChanged(0, 0, true, -3))
                .containsExactly(new PoolChanged(), new QuorumLost(3));
        assertThat(notifications(state)).isEqualTo("0*2 1*1");
        assertThat(state.onCheckChanged(0, 0, true, -9)).containsExactly(new PoolChanged());
        assertThat(notifications(state)).isEqualTo("0*0 1*1");
    }

    @Test
    void weightChange_ofExitStatuses() {
        // keepalived.conf(5): exit status 10 sets the weight to 8 of a single check.
        VirtualServer server = new VirtualServerBuilder().weights(3).build();
        Script script = new Script(List.of("/bin/true"), null, VirtualServerBuilder.HERE);
        Checker.Misc misc =
                new Checker.Misc(
                        script,
                        1,
                        true,
                        VirtualServerBuilder.timing(0, false),
                        VirtualServerBuilder.HERE);
        assertThat(VirtualServerState.weightChange(misc, server.realServers().getFirst(), 10, 0))
                .isEqualTo(5);
        assertThat(VirtualServerState.weightChange(misc, server.realServers().getFirst(), 0, 5))
                .isEqualTo(5);
        assertThat(VirtualServerState.weightChange(misc, server.realServers().getFirst(), 2, 5))
                .isEqualTo(-3);
    }

    @Test
    void stop_omega_reportsEverythingDown() {
        VirtualServerState silent = new VirtualServerState(new VirtualServerBuilder().build());
        silent.start(false);
        assertThat(silent.stop()).isEmpty();

        VirtualServerState omega =
                new VirtualServerState(new VirtualServerBuilder().omega().build());
        omega.start(false);
        omega.onCheckChanged(1, 0, false, 0);
        assertThat(omega.stop()).containsExactly(new ServerDown(0), new QuorumLost(0));
    }

    private static String notifications(VirtualServerState state) {
        return state.pool().targets().stream()
                .map(VirtualServerStateTest::notifications)
                .collect(Collectors.joining(" "));
    }

    private static String notifications(Target target) {
        return target.slot() + "*" + target.weight() + (target.failed() ? "(failed)" : "");
    }
}
