package io.aplomb.monitoring.availability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.aplomb.monitoring.availability.LedgerLine.Changed;
import io.aplomb.monitoring.availability.LedgerLine.Ended;
import io.aplomb.monitoring.availability.LedgerLine.ObjectiveSet;
import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.monitoring.watch.AvailabilityState;
import io.aplomb.testkit.Seeds;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class LedgerTest {

    private static final ServiceName HTTP = new ServiceName("web", "http");
    private static final ServiceName SQL = new ServiceName("db", "sql");
    private static final long HOUR_MS = 3_600_000;
    private static final long DAY_MS = 24 * HOUR_MS;

    private static String changed(long atMs, ServiceName service, AvailabilityState state) {
        return new Changed(atMs, service, state, false).text();
    }

    private static AvailabilityMetrics metrics(
            Ledger ledger, ServiceName name, long fromMs, long toMs) {
        return ledger.report(fromMs, toMs).services().stream()
                .filter(row -> row.name().equals(name.service()))
                .findFirst()
                .orElseThrow()
                .metrics();
    }

    @Test
    void gap_betweenTwoMeasurements_isUnknownAndNotUp() {
        String text =
                changed(0, HTTP, AvailabilityState.UP)
                        + new Ended(10 * HOUR_MS).text()
                        + changed(15 * HOUR_MS, HTTP, AvailabilityState.UP)
                        + changed(19 * HOUR_MS, HTTP, AvailabilityState.DOWN)
                        + changed(20 * HOUR_MS, HTTP, AvailabilityState.PLANNED);
        AvailabilityMetrics metrics =
                metrics(Ledger.read(text, 24 * HOUR_MS), HTTP, 0, 24 * HOUR_MS);

        assertThat(metrics)
                .isEqualTo(
                        new AvailabilityMetrics(
                                0, 24 * HOUR_MS, 14 * HOUR_MS, HOUR_MS, 4 * HOUR_MS, 1));
        assertThat(metrics.unknownMs()).isEqualTo(5 * HOUR_MS);
        assertThat(metrics.availability()).hasValue(14.0 / 15);
        assertThat(metrics.mtbfMs()).hasValue(14 * HOUR_MS);
        assertThat(metrics.mttrMs()).hasValue(HOUR_MS);
        double byFormula = 14.0 * HOUR_MS / (14.0 * HOUR_MS + HOUR_MS);
        assertThat(metrics.availability().getAsDouble()).isEqualTo(byFormula);
    }

    @Test
    void outage_overARestart_isOne() {
        String text =
                changed(0, HTTP, AvailabilityState.UP)
                        + changed(HOUR_MS, HTTP, AvailabilityState.DOWN)
                        + new Ended(2 * HOUR_MS).text()
                        + changed(3 * HOUR_MS, HTTP, AvailabilityState.DOWN)
                        + changed(4 * HOUR_MS, HTTP, AvailabilityState.UP)
                        + changed(5 * HOUR_MS, HTTP, AvailabilityState.DOWN);
        Ledger ledger = Ledger.read(text, 6 * HOUR_MS);
        assertThat(metrics(ledger, HTTP, 0, 6 * HOUR_MS).outages()).isEqualTo(2);
        // An outage in progress at the start of the range counts.
        assertThat(metrics(ledger, HTTP, 90 * HOUR_MS / 60, 6 * HOUR_MS).outages()).isEqualTo(2);
    }

    /** A power failure may truncate the last write anywhere, and a disk may corrupt a digit. */
    @Test
    void text_cutOrDamagedAnywhere_costsNoMoreThanThatLine() {
        String before =
                changed(0, HTTP, AvailabilityState.UP)
                        + changed(HOUR_MS, HTTP, AvailabilityState.DOWN);
        String last = changed(2 * HOUR_MS, HTTP, AvailabilityState.UP);
        AvailabilityMetrics known = metrics(Ledger.read(before, 2 * HOUR_MS), HTTP, 0, 2 * HOUR_MS);
        for (int cut = 0; cut < last.length() - 1; cut++) {
            Ledger ledger = Ledger.read(before + last.substring(0, cut), 2 * HOUR_MS);
            assertThat(metrics(ledger, HTTP, 0, 2 * HOUR_MS)).as("cut at %d", cut).isEqualTo(known);
        }
        for (int at = 0; at < last.length() - 1; at++) {
            char other = last.charAt(at) == '7' ? '8' : '7';
            String damaged = last.substring(0, at) + other + last.substring(at + 1);
            Ledger ledger = Ledger.read(before + damaged, 2 * HOUR_MS);
            assertThat(ledger.damagedLines()).as("digit %d", at).isEqualTo(1);
            assertThat(metrics(ledger, HTTP, 0, 2 * HOUR_MS)).isEqualTo(known);
        }
    }

    /** Compares with a second-by-second count of the same history, before and after compaction. */
    @Test
    void metrics_randomHistory_matchReferenceCount() {
        Seeds.startingAt(1, 8).forEach(LedgerTest::compareWithReference);
    }

    private static void compareWithReference(int seed) {
        Random random = new Random(seed);
        int minutes = 40 * 24 * 60;
        AvailabilityState[] truth = new AvailabilityState[minutes];
        StringBuilder text = new StringBuilder();
        text.append(
                new ObjectiveSet(0, HTTP, new AvailabilityObjective("web", 0.999, 60_000)).text());
        int at = 0;
        while (at < minutes) {
            AvailabilityState next = AvailabilityState.values()[random.nextInt(4)];
            text.append(changed(at * 60_000L, HTTP, next));
            int length = 1 + random.nextInt(2000);
            for (int i = at; i < Math.min(minutes, at + length); i++) {
                truth[i] = next;
            }
            at += length;
        }
        int from = random.nextInt(30) * 24 * 60;
        long fromMs = from * 60_000L;
        long toMs = minutes * 60_000L;
        Ledger ledger = Ledger.read(text.toString(), toMs);
        AvailabilityMetrics metrics = metrics(ledger, HTTP, fromMs, toMs);

        long[] counts = new long[4];
        for (int i = from; i < minutes; i++) {
            counts[truth[i].ordinal()] += 60_000;
        }
        assertThat(metrics.upMs()).isEqualTo(counts[AvailabilityState.UP.ordinal()]);
        assertThat(metrics.downMs()).isEqualTo(counts[AvailabilityState.DOWN.ordinal()]);
        assertThat(metrics.plannedMs()).isEqualTo(counts[AvailabilityState.PLANNED.ordinal()]);
        assertThat(metrics.unknownMs()).isEqualTo(counts[AvailabilityState.UNKNOWN.ordinal()]);

        String compacted = ledger.compact(toMs - 10 * DAY_MS);
        assertThat(compacted.length()).isLessThan(50 * 80 + text.length());
        AvailabilityMetrics after = metrics(Ledger.read(compacted, toMs), HTTP, fromMs, toMs);
        assertThat(after.upMs()).isEqualTo(metrics.upMs());
        assertThat(after.downMs()).isEqualTo(metrics.downMs());
        assertThat(after.plannedMs()).isEqualTo(metrics.plannedMs());
        assertThat(after.outages()).isCloseTo(metrics.outages(), within(1));
        assertThat(Ledger.read(compacted, toMs).compact(toMs - 10 * DAY_MS)).isEqualTo(compacted);
    }

    @Test
    void layer_ofTwoServices_isDownWhileEitherIs() {
        AvailabilityObjective data = new AvailabilityObjective("data base", 0.99, 1000);
        String text =
                new ObjectiveSet(0, HTTP, data).text()
                        + new ObjectiveSet(0, SQL, data).text()
                        + changed(0, HTTP, AvailabilityState.UP)
                        + changed(0, SQL, AvailabilityState.UP)
                        + changed(HOUR_MS, HTTP, AvailabilityState.DOWN)
                        + changed(2 * HOUR_MS, SQL, AvailabilityState.DOWN)
                        + changed(3 * HOUR_MS, HTTP, AvailabilityState.UP)
                        + changed(4 * HOUR_MS, SQL, AvailabilityState.UP)
                        + changed(5 * HOUR_MS, SQL, AvailabilityState.UNKNOWN);
        AvailabilityReport report = Ledger.read(text, 8 * HOUR_MS).report(0, 8 * HOUR_MS);

        assertThat(report.layers()).hasSize(1);
        assertThat(report.layers().getFirst().name()).isEqualTo("data base");
        assertThat(report.layers().getFirst().metrics())
                .isEqualTo(new AvailabilityMetrics(0, 8 * HOUR_MS, 5 * HOUR_MS, 3 * HOUR_MS, 0, 1));
    }

    /** The cluster monitors from one machine, and from another after the first has failed. */
    @Test
    void service_watchedByOneMachineAfterAnother_hasOneHistory() {
        Ledger first =
                Ledger.read(
                        changed(0, HTTP, AvailabilityState.UP)
                                + changed(2 * HOUR_MS, HTTP, AvailabilityState.DOWN),
                        3 * HOUR_MS);
        Ledger second =
                Ledger.read(
                        changed(4 * HOUR_MS, HTTP, AvailabilityState.DOWN)
                                + changed(5 * HOUR_MS, HTTP, AvailabilityState.UP)
                                + changed(5 * HOUR_MS, SQL, AvailabilityState.UP),
                        8 * HOUR_MS);
        Ledger all = Ledger.merge(List.of(first, second));

        assertThat(metrics(all, HTTP, 0, 8 * HOUR_MS))
                .isEqualTo(new AvailabilityMetrics(0, 8 * HOUR_MS, 5 * HOUR_MS, 2 * HOUR_MS, 0, 1));
        assertThat(metrics(all, SQL, 0, 8 * HOUR_MS).upMs()).isEqualTo(3 * HOUR_MS);
    }

    @Test
    void strip_ofAYear_showsAnOutageOfSeconds() {
        long yearMs = 365 * DAY_MS;
        String text =
                changed(0, HTTP, AvailabilityState.UP)
                        + changed(yearMs / 2, HTTP, AvailabilityState.DOWN)
                        + changed(yearMs / 2 + 5000, HTTP, AvailabilityState.UP);
        assertThat(text).hasSizeLessThan(100);
        AvailabilityReport.Row row =
                Ledger.read(text, yearMs).report(0, yearMs).services().getFirst();

        assertThat(row.periods())
                .extracting(AvailabilityReport.Period::presence)
                .containsExactly(
                        AvailabilityState.UP, AvailabilityState.DOWN, AvailabilityState.UP);
        assertThat(row.periods().getLast().toMs()).isEqualTo(yearMs);
    }
}
