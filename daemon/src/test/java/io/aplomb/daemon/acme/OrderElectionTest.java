package io.aplomb.daemon.acme;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.tls.acme.AcmeReport;
import io.aplomb.balancer.tls.acme.AcmeReport.Challenge;
import io.aplomb.balancer.tls.acme.AcmeReport.Phase;
import io.aplomb.daemon.acme.BalancerState.Entry;
import io.aplomb.testkit.Seeds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OrderElectionTest {

    private static final String ID = "site";
    private static final List<String> MACHINES = List.of("a", "b", "c");

    /** Each machine reads the store, commits, and reads again, and the steps interleave. */
    @Test
    void machines_inAnyInterleaving_orderOneAtATime_andAllGetTheirTurn() {
        Seeds.of(500).forEach(OrderElectionTest::interleave);
    }

    private static void interleave(int seed) {
        Random random = new Random(seed);
        Map<String, BalancerState> store = new HashMap<>();
        Map<String, BalancerState> uncommitted = new HashMap<>();
        Map<String, Phase> phases = new HashMap<>();
        MACHINES.forEach(each -> phases.put(each, Phase.WAITING));
        for (int step = 0; step < 300; step++) {
            String machine = MACHINES.get(random.nextInt(MACHINES.size()));
            OrderElection election = new OrderElection(machine, store);
            if (!uncommitted.containsKey(machine)) {
                if (phases.get(machine) == Phase.ORDERING && random.nextInt(3) == 0) {
                    phases.put(machine, Phase.IDLE);
                }
                uncommitted.put(
                        machine, election.publish(report(requireNonNull(phases.get(machine)))));
                continue;
            }
            store.put(machine, uncommitted.remove(machine));
            if (election.update(ID, null).mayOrder()) {
                phases.replace(machine, Phase.WAITING, Phase.ORDERING);
            }
            assertThat(phases.values().stream().filter(Phase.ORDERING::equals)).hasSizeLessThan(2);
        }
        assertThat(phases.values()).containsOnly(Phase.IDLE);
    }

    @Test
    void challenge_isConfirmedOnlyWhenEveryBalancerOfTheCertificateAnswersIt() {
        Challenge challenge = new Challenge("token", "thumbprint");
        Map<String, BalancerState> store = new HashMap<>();
        store.put("a", state(new Entry(true, challenge, Set.of())));
        store.put("b", state(new Entry(false, null, Set.of(challenge.id()))));
        store.put("c", state(new Entry(false, null, Set.of())));
        store.put("unrelated", BalancerState.EMPTY);

        assertThat(new OrderElection("c", store).update(ID, null).challenges())
                .containsExactly(challenge);
        assertThat(new OrderElection("a", store).update(ID, null).answeredByAll()).isNull();

        store.remove("c");

        assertThat(new OrderElection("a", store).update(ID, null).answeredByAll())
                .isEqualTo(challenge.id());
    }

    private static BalancerState state(Entry entry) {
        return new BalancerState(Map.of(ID, entry));
    }

    private static AcmeReport report(Phase phase) {
        return new AcmeReport(
                1, Map.of(ID, new AcmeReport.Certificate(phase, null, Set.of(), null)));
    }
}
