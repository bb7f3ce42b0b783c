package io.aplomb.platform.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.platform.drill.Invariants.StatusSample;
import io.aplomb.platform.job.Schedule;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that each check of a random drill fails when it must, and only then. */
class InvariantsTest {
    private final Tenures tenures = new Tenures();

    private void observe(long atMs, String... holders) {
        tenures.confirmOnly(Set.of(holders), atMs, atMs + 10);
    }

    private Optional<String> exclusive() {
        return Invariants.exclusive("the writer", tenures.all());
    }

    private Optional<String> startedOnce(Period... skewed) {
        return Invariants.startedOnce(
                "tick", new Schedule("* * * * *", ZoneOffset.UTC), tenures.all(), List.of(skewed));
    }

    @Test
    void exclusive_handoversWithinAnObservation_pass() {
        observe(0, "a");
        observe(100, "a", "b");
        observe(200, "b");
        observe(300, "b", "a");
        observe(400, "a");

        assertThat(exclusive()).isEmpty();
    }

    @Test
    void exclusive_twoHoldersInTwoObservations_fails() {
        observe(0, "a");
        observe(100, "a", "b");
        observe(200, "a", "b");
        observe(300, "b");

        assertThat(exclusive())
                .hasValue("a and b were both the writer at 1970-01-01T00:00:00.110Z");
    }

    @Test
    void exclusive_oneWriteWithinTheTenureOfAnother_fails() {
        tenures.confirm("a", 0, 10);
        tenures.confirm("b", 20, 30);
        tenures.interrupt("b");
        tenures.confirm("a", 40, 50);

        assertThat(exclusive()).isPresent();
    }

    @Test
    void exclusive_lateAcknowledgementOfTheFormerWriter_passes() {
        tenures.confirm("a", 0, 10);
        tenures.confirm("b", 3_000, 3_010);
        tenures.confirm("b", 3_050, 3_060);
        tenures.confirm("a", 50, 9_000);

        assertThat(exclusive()).isEmpty();
    }

    @Test
    void exclusive_withoutAnyHolder_fails() {
        observe(0);

        assertThat(exclusive()).hasValue("nobody was seen to be the writer");
    }

    @Test
    void startedOnce_lateRunAndOneThatIsSeenAgain_pass() {
        observe(100, "first");
        observe(200);
        observe(9_000, "first");
        observe(115_000, "late");
        observe(120_100, "third");

        assertThat(startedOnce()).isEmpty();
    }

    @Test
    void startedOnce_secondRunBeforeTheNextDueTime_fails() {
        observe(60_100, "first");
        observe(62_000);
        observe(65_000, "second");

        assertThat(startedOnce().orElseThrow()).startsWith("tick started twice: as first at");
    }

    @Test
    void startedOnce_earlyRunOfAMachineWhoseClockIsAhead_passesOnlyDuringTheSkew() {
        observe(60_100, "first");
        observe(66_000);
        observe(102_000, "early");

        assertThat(startedOnce(new Period(90_000, 110_000))).isEmpty();
        assertThat(startedOnce(new Period(0, 100_000))).isPresent();
    }

    @Test
    void noticed_failsOnlyIfTheStatusMissesALongOutageThroughout() {
        Optional<String> unnoticed = Optional.of("requests failed");
        StatusSample first = new StatusSample(0, unnoticed);
        StatusSample late = new StatusSample(22_000, unnoticed);

        assertThat(Invariants.noticed(List.of(first, late)))
                .contains("the status had no problem for 22.0 s, although requests failed");
        assertThat(Invariants.noticed(List.of(first, new StatusSample(20_000, unnoticed))))
                .isEmpty();
        assertThat(
                        Invariants.noticed(
                                List.of(first, new StatusSample(9_000, Optional.empty()), late)))
                .isEmpty();
    }

    @Test
    void committed_failsOnlyWithALoss() {
        assertThat(Invariants.committed(new Report.Writes(9, 0, 0, Optional.empty()))).isEmpty();
        assertThat(Invariants.committed(new Report.Writes(9, 0, 2, Optional.empty())))
                .hasValue("the cluster's state lost 2 commit(s)");
    }

    @Test
    void restorable_failsWithoutABackupOrARestore() {
        assertThat(Invariants.restorable("files", 1, Optional.empty())).isEmpty();
        assertThat(Invariants.restorable("files", 0, Optional.empty()))
                .hasValue("the job 'files' has no backup");
        assertThat(Invariants.restorable("files", 1, Optional.of("a pack is damaged")))
                .hasValue("the backup 'files' does not restore: a pack is damaged");
    }
}
