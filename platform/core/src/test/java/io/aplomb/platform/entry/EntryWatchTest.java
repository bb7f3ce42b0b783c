package io.aplomb.platform.entry;

import static io.aplomb.platform.entry.EntryState.HTTP_BLOCKED;
import static io.aplomb.platform.entry.EntryState.SERVES;
import static io.aplomb.platform.entry.EntryWatch.Outcome.INCONCLUSIVE;
import static io.aplomb.platform.entry.EntryWatch.Outcome.NO_INSTANCE;
import static io.aplomb.platform.entry.EntryWatch.Outcome.SERVED;
import static io.aplomb.platform.entry.EntryWatch.Outcome.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.platform.entry.EntryWatch.Attempt;
import io.aplomb.platform.entry.EntryWatch.Outcome;
import io.aplomb.platform.entry.EntryWatch.Port;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EntryWatchTest {
    private static final String GOOD = "a=serves,b=serves";

    private EntryWatch watch = new EntryWatch(Map.of());
    private boolean instanceAnswers = true;
    private long silenceMs = 2_400;

    /** Repeats a round, and returns the report. */
    private String run(int rounds, Outcome a, Outcome b) {
        return run(rounds, List.of(attempt("a", 80, a), attempt("b", 80, b)));
    }

    private String run(int rounds, List<Attempt> round) {
        boolean instanceServes = EntryWatch.balancersDisagree(round) && instanceAnswers;
        String report = "";
        for (int i = 0; i < rounds; i++) {
            report = EntryReports.encode(watch.update(round, instanceServes, silenceMs));
        }
        return report;
    }

    private static Attempt attempt(String machine, int port, Outcome outcome) {
        return new Attempt(machine, new Port(machine, port), outcome);
    }

    @Test
    void port_isBlockedAfterFourRounds_andReturnsMoreSlowlyAfterEachRelapse() {
        assertThat(run(1, SERVED, SERVED)).isEqualTo(GOOD);
        for (int returnRounds : List.of(10, 20, 40)) {
            assertThat(run(4, UNREACHABLE, SERVED)).isEqualTo("a=http-blocked,b=serves");
            assertThat(run(returnRounds - 1, SERVED, SERVED)).isNotEqualTo(GOOD);
            assertThat(run(1, SERVED, SERVED)).isEqualTo(GOOD);
        }
        run(600, SERVED, SERVED);
        run(4, UNREACHABLE, SERVED);
        assertThat(run(10, SERVED, SERVED)).isEqualTo(GOOD);
    }

    @Test
    void pausesThatTheTimingTolerates_andOverload_areNoFault() {
        for (int i = 0; i < 10; i++) {
            run(1, SERVED, SERVED);
            assertThat(run(3, UNREACHABLE, SERVED)).isEqualTo(GOOD);
        }
        assertThat(run(60, INCONCLUSIVE, SERVED)).isEqualTo(GOOD);
        silenceMs = 11_500;
        run(1, SERVED, SERVED);
        assertThat(run(11, UNREACHABLE, SERVED)).isEqualTo(GOOD);
    }

    @Test
    void portThatWasNeverReached_isUnknown_orKeepsWhatAnEarlierDaemonFound() {
        assertThat(run(60, UNREACHABLE, SERVED)).isEqualTo("b=serves");
        watch = new EntryWatch(EntryReports.decode("a=http-blocked,c=of-a-later-release"));
        assertThat(run(60, UNREACHABLE, SERVED)).isEqualTo("a=http-blocked,b=serves");
    }

    @Test
    void blockedHttps_isAFault_althoughHttpWorks() {
        run(1, List.of(attempt("a", 80, SERVED), attempt("a", 443, SERVED)));
        assertThat(run(4, List.of(attempt("a", 80, SERVED), attempt("a", 443, UNREACHABLE))))
                .isEqualTo("a=https-blocked");
    }

    @Test
    void balancerWithoutInstances_isAFault_alsoIfIntermittent_butOnlyIfAnotherCouldServe() {
        assertThat(run(60, NO_INSTANCE, NO_INSTANCE)).isEqualTo(GOOD);
        instanceAnswers = false;
        assertThat(run(60, NO_INSTANCE, SERVED)).isEqualTo(GOOD);

        instanceAnswers = true;
        for (int i = 0; i < 2; i++) {
            assertThat(run(1, NO_INSTANCE, SERVED)).isEqualTo(GOOD);
            run(2, SERVED, SERVED);
        }
        assertThat(run(1, NO_INSTANCE, SERVED)).isEqualTo("a=no-instance,b=serves");
    }

    @Test
    void machine_yields_onlyIfNoObserverReachesIt_andAnotherServes() {
        Set<String> both = Set.of("a", "b");
        Map<String, EntryState> onlyA = Map.of("a", HTTP_BLOCKED, "b", SERVES);

        EntryReports agreed = new EntryReports(Map.of("b", Map.of("a", HTTP_BLOCKED), "w", onlyA));
        assertThat(agreed.hasBetterMachine("a", both)).isTrue();
        assertThat(agreed.hasBetterMachine("a", Set.of("a"))).isFalse();
        assertThat(agreed.hasBetterMachine("b", both)).isFalse();
        assertThat(agreed.reachesNoInstance("a")).isFalse();

        assertThat(new EntryReports(Map.of("b", Map.of("a", SERVES), "w", onlyA)).faults())
                .isEmpty();

        EntryReports none =
                new EntryReports(Map.of("w", Map.of("a", HTTP_BLOCKED, "b", HTTP_BLOCKED)));
        assertThat(none.faults()).containsOnlyKeys(both);
        assertThat(none.hasBetterMachine("a", both)).isFalse();
    }
}
