package io.aplomb.platform.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.platform.drill.Injection.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests the checks of a trial in which node1 is off from the start, and whose limit is 10 s. */
class ServiceCheckTest {
    private static final Optional<Period> HELD = Optional.of(seconds(0, 35));

    private final FaultHistory history =
            new FaultHistory(RandomRoundsTest.platform(RandomRoundsTest.FULL), 0);

    ServiceCheckTest() {
        history.begin(new Injection(Kind.POWER, "node1"), 0);
    }

    private static Period seconds(long from, long to) {
        return new Period(from * 1000, to * 1000);
    }

    private ServiceCheck check(Optional<Period> held, Period... failures) {
        return new ServiceCheck(history, List.of(failures), held, 10_000);
    }

    @Test
    void outage_failsOnlyBeyondTheLimit() {
        assertThat(check(HELD, seconds(0, 10)).needlessOutage()).isEmpty();
        assertThat(check(HELD, seconds(0, 11)).needlessOutage())
                .contains(
                        "requests failed for 11.0 s although some machines could serve; the limit is 10.0 s");
    }

    @Test
    void failureOfSomeRequests_isOneOutage() {
        Period[] failures =
                LongStream.range(0, 12)
                        .mapToObj(index -> seconds(3 * index, 3 * index + 1))
                        .toArray(Period[]::new);

        assertThat(check(HELD, failures).measured())
                .isEqualTo(
                        new Report.Service(
                                34_000,
                                10_000,
                                Optional.of(new Report.Lasting(true, false, 35_000))));
        assertThat(check(Optional.empty(), failures).needlessOutage()).isPresent();
    }

    @Test
    void secondOutage_countsFromTheFault_unlessTheRepairCausesIt() {
        assertThat(check(HELD, seconds(0, 3), seconds(20, 21)).needlessOutage().orElseThrow())
                .contains("for 21.0 s");
        assertThat(check(HELD, seconds(0, 3), seconds(34, 38)).measured())
                .isEqualTo(
                        new Report.Service(
                                4_000, 10_000, Optional.of(new Report.Lasting(true, true, 3_000))));
    }

    @Test
    void timeWithoutAMajority_countsForNeitherCheck() {
        history.begin(new Injection(Kind.POWER, "node2"), 2_000);
        history.end(_ -> true, 100_000);

        assertThat(check(HELD, seconds(0, 110)).needlessOutage()).isEmpty();
        assertThat(check(HELD, seconds(0, 111)).needlessOutage()).isPresent();
        assertThat(check(HELD, seconds(0, 130)).silentOutage(List.of())).isEmpty();
        assertThat(check(HELD, seconds(0, 131)).silentOutage(List.of())).isPresent();
    }

    @Test
    void replacedMachine_isNoVoterAfterItsRepair() {
        history.begin(new Injection(Kind.POWER, "node2"), 2_000);
        history.end(fault -> fault.machine().equals("node1"), 5_000);
        history.end(_ -> true, 40_000);
        assertThat(check(HELD, seconds(0, 70)).silentOutage(List.of())).isPresent();

        history.replace(new Injection(Kind.POWER, "node1"));
        assertThat(check(HELD, seconds(0, 70)).silentOutage(List.of())).isEmpty();
        assertThat(check(HELD, seconds(0, 71)).silentOutage(List.of())).isPresent();
    }

    @Test
    void unavoidableOutage_needsAnAlarmWhileItLasts() {
        history.begin(new Injection(Kind.HANG_MOUNT, "node2"), 0);
        ServiceCheck check = check(HELD, seconds(10, 41));

        assertThat(check.needlessOutage()).isEmpty();
        assertThat(check.silentOutage(List.of(seconds(30, 55)))).isEmpty();
        assertThat(check.silentOutage(List.of(seconds(0, 9), seconds(42, 55))))
                .contains("an outage of 31.0 s had no alarm");
    }
}
