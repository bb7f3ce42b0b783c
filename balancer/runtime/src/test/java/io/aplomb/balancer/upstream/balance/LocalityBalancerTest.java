package io.aplomb.balancer.upstream.balance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class LocalityBalancerTest {

    private static final long EXPIRE_MS = 60_000;

    private final FakeServer a = FakeServer.weighted("a", 1, 10);
    private final FakeServer b = FakeServer.weighted("b", 2, 10);
    private final FakeServer c = FakeServer.weighted("c", 3, 10);
    private final List<FakeServer> all = List.of(a, b, c);

    @Test
    void lblc_key_staysAlthoughOthersAreIdler() {
        Balancer<FakeServer> balancer = lblc(EXPIRE_MS);
        FakeServer assigned = pick(balancer, "k", 0);
        assigned.connections(9);
        assertThat(pick(balancer, "k", 1)).isSameAs(assigned);
        assertThat(pick(balancer, "other", 1)).isNotSameAs(assigned);
    }

    @Test
    void lblc_serverOverloadedAndAnotherHalfIdle_keyMovesPermanently() {
        Balancer<FakeServer> balancer = lblc(EXPIRE_MS);
        FakeServer assigned = pick(balancer, "k", 0);
        all.forEach(server -> server.connections(5));
        assigned.connections(11);
        assertThat(pick(balancer, "k", 1))
                .as("no server is under half its weight")
                .isSameAs(assigned);
        FakeServer idle = assigned == c ? b : c;
        idle.connections(4);
        assertThat(pick(balancer, "k", 2)).isSameAs(idle);
        assigned.connections(0);
        assertThat(pick(balancer, "k", 3)).isSameAs(idle);
    }

    @Test
    void lblc_serverRemoved_keyIsReassigned() {
        Balancer<FakeServer> balancer = lblc(EXPIRE_MS);
        FakeServer assigned = pick(balancer, "k", 0);
        assigned.usable = false;
        balancer.update(all);
        FakeServer next = pick(balancer, "k", 1);
        assertThat(next).isNotSameAs(assigned);
        assigned.usable = true;
        balancer.update(all);
        assertThat(pick(balancer, "k", 2)).isSameAs(next);
    }

    @Test
    void lblc_unusedKey_expires() {
        var balancer = new LocalityBalancer<FakeServer>(false, EXPIRE_MS);
        balancer.update(all);
        pick(balancer, "k", 0);
        pick(balancer, "used", 0);
        pick(balancer, "used", EXPIRE_MS - 1);
        pick(balancer, "used", EXPIRE_MS);
        assertThat(balancer.keys()).isEqualTo(1);
    }

    @Test
    void lblc_manyKeys_areBounded() {
        var balancer = new LocalityBalancer<FakeServer>(false, EXPIRE_MS);
        balancer.update(all);
        for (int i = 0; i < LocalityBalancer.MAX_KEYS + 500; i++) {
            pick(balancer, "k" + i, i / 1000);
        }
        assertThat(balancer.keys()).isLessThanOrEqualTo(LocalityBalancer.MAX_KEYS + 1);
    }

    @Test
    void lblcr_overload_growsTheSetAndUsesAllOfIt() {
        Balancer<FakeServer> balancer = lblcr();
        FakeServer assigned = pick(balancer, "k", 0);
        assigned.connections(11);
        FakeServer second = pick(balancer, "k", 1);
        assertThat(second).isNotSameAs(assigned);
        Set<FakeServer> used = new HashSet<>();
        for (int i = 0; i < 40; i++) {
            FakeServer chosen = pick(balancer, "k", 2);
            chosen.connections++;
            used.add(chosen);
        }
        assertThat(used).contains(assigned, second);
    }

    @Test
    void lblcr_dayWithoutGrowth_setDropsItsMostLoadedServer() {
        Balancer<FakeServer> balancer = lblcr();
        FakeServer assigned = pick(balancer, "k", 0);
        assigned.connections(11);
        FakeServer second = pick(balancer, "k", 1);
        assigned.connections(6);
        second.connections(3);
        long later = 1 + LocalityBalancer.SHRINK_AFTER_MS;
        assertThat(pick(balancer, "k", later)).isSameAs(second);
        assigned.connections(0);
        assertThat(pick(balancer, "k", later + 1))
                .as("the set has one server again")
                .isSameAs(second);
    }

    @Test
    void allSaturated_keepsTheAssignedServerOrSelectsNone() {
        Balancer<FakeServer> balancer = lblc(EXPIRE_MS);
        FakeServer assigned = pick(balancer, "k", 0);
        all.forEach(server -> server.maxConnections(1).connections(1));
        assertThat(pick(balancer, "k", 1)).isSameAs(assigned);
        assertThat(balancer.pick(Picks.keyed("unknown"))).isNull();
    }

    private Balancer<FakeServer> lblc(long expireMs) {
        Balancer<FakeServer> balancer = Balancers.locality(expireMs);
        balancer.update(all);
        return balancer;
    }

    private Balancer<FakeServer> lblcr() {
        Balancer<FakeServer> balancer =
                Balancers.replicatedLocality(3 * LocalityBalancer.SHRINK_AFTER_MS);
        balancer.update(all);
        return balancer;
    }

    private static FakeServer pick(Balancer<FakeServer> balancer, String key, long nowMs) {
        var selection = new Selection(new SplittableRandom(1)).reset(nowMs);
        return Objects.requireNonNull(balancer.pick(selection.key(key.getBytes(UTF_8))));
    }
}
