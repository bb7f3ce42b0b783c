package io.aplomb.monitoring.availability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.aplomb.monitoring.availability.LedgerLine.Changed;
import io.aplomb.monitoring.availability.LedgerLine.Ended;
import io.aplomb.monitoring.availability.LedgerLine.Expected;
import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.monitoring.watch.Presence;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LedgerTest {

    private static final ServiceName HTTP = new ServiceName("web", "http");
    private static final ServiceName SQL = new ServiceName("db", "sql");
    private static final long HOUR_MS = 3_600_000;
    private static final long DAY_MS = 24 * HOUR_MS;

    private static String changed(long atMs, ServiceName service, Presence presence) {
        return new Changed(atMs, service, presence, false).text();
    }

    private static Figures figures(Ledger ledger, ServiceName name, long fromMs, long toMs) {
        return ledger.report(fromMs, toMs).services().stream()
                .filter(row -> row.name().equals(name.service()))
                .findFirst()
                .orElseThrow()
                .figures();
    }

    @Test
    void gap_betweenTwoMeasurements_isUnknownAndNotUp() {
        String text =
                changed(0, HTTP, Presence.UP)
                        + new Ended(10 * HOUR_MS).text()
                        + changed(15 * HOUR_MS, HTTP, Presence.UP)
                        + changed(19 * HOUR_MS, HTTP, Presence.DOWN)
                        + changed(20 * HOUR_MS, HTTP, Presence.PLANNED);
        Figures figures = figures(Ledger.read(text, 24 * HOUR_MS), HTTP, 0, 24 * HOUR_MS);

        assertThat(figures)
                .isEqualTo(new Figures(0, 24 * HOUR_MS, 14 * HOUR_MS, HOUR_MS, 4 * HOUR_MS, 1));
        assertThat(figures.unknownMs()).isEqualTo(5 * HOUR_MS);
        assertThat(figures.availability()).hasValue(14.0 / 15);
        assertThat(figures.mtbfMs()).hasValue(14 * HOUR_MS);
        assertThat(figures.mttrMs()).hasValue(HOUR_MS);
        double byFormula = 14.0 * HOUR_MS / (14.0 * HOUR_MS + HOUR_MS);
        assertThat(figures.availability().getAsDouble()).isEqualTo(byFormula);
    }

    @Test
    void outage_overARestart_isOne() {
        String text =
                changed(0, HTTP, Presence.UP)
                        + changed(HOUR_MS, HTTP, Presence.DOWN)
                        + new Ended(2 * HOUR_MS).text()
                        + changed(3 * HOUR_MS, HTTP, Presence.DOWN)
                        + changed(4 * HOUR_MS, HTTP, Presence.UP)
                        + changed(5 * HOUR_MS, HTTP, Presence.DOWN);
        Ledger ledger = Ledger.read(text, 6 * HOUR_MS);
        assertThat(figures(ledger, HTTP, 0, 6 * HOUR_MS).outages()).isEqualTo(2);
        // An outage in progress at the start of the range counts.
        assertThat(figures(ledger, HTTP, 90 * HOUR_MS / 60, 6 * HOUR_MS).outages()).isEqualTo(2);
    }

    /** A power failure may truncate the last write anywhere, and a disk may corrupt a digit. */
    @Test
    void text_cutOrDamagedAnywhere_costsNoMoreThanThatLine() {
        String before = changed(0, HTTP, Presence.UP) + changed(HOUR_MS, HTTP, Presence.DOWN);
        String last = changed(2 * HOUR_MS, HTTP, Presence.UP);
        Figures known = figures(Ledger.read(before, 2 * HOUR_MS), HTTP, 0, 2 * HOUR_MS);
        for (int cut = 0; cut < last.length() - 1; cut++) {
            Ledger ledger = Ledger.read(before + last.substring(0, cut), 2 * HOUR_MS);
            assertThat(figures(ledger, HTTP, 0, 2 * HOUR_MS)).as("cut at %d", cut).isEqualTo(known);
        }
        for (int at = 0; at < last.length() - 1; at++) {
            char other = last.charAt(at) == '7' ? '8' : '7';
            String damaged = last.substring(0, at) + other + last.substring(at + 1);
            Ledger ledger = Ledger.read(before + damaged, 2 * HOUR_MS);
            assertThat(ledger.damagedLines()).as("digit %d", at).isEqualTo(1);
            assertThat(figures(ledger, HTTP, 0, 2 * HOUR_MS)).isEqualTo(known);
        }
    }

    /** Compares with a second-by-second count of the same history, before and after compaction. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void figures_ofAnyHistory_areThoseOfACount(long seed) {
        Random random = new Random(seed);
        int minutes = 40 * 24 * 60;
        Presence[] truth = new Presence[minutes];
        StringBuilder text = new StringBuilder();
        text.append(new Expected(0, HTTP, new Expectation("web", 0.999, 60_000)).text());
        int at = 0;
        while (at < minutes) {
            Presence next = Presence.values()[random.nextInt(4)];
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
        Figures figures = figures(ledger, HTTP, fromMs, toMs);

        long[] counts = new long[4];
        for (int i = from; i < minutes; i++) {
            counts[truth[i].ordinal()] += 60_000;
        }
        assertThat(figures.upMs()).isEqualTo(counts[Presence.UP.ordinal()]);
        assertThat(figures.downMs()).isEqualTo(counts[Presence.DOWN.ordinal()]);
        assertThat(figures.plannedMs()).isEqualTo(counts[Presence.PLANNED.ordinal()]);
        assertThat(figures.unknownMs()).isEqualTo(counts[Presence.UNKNOWN.ordinal()]);

        String summed = ledger.summed(toMs - 10 * DAY_MS);
        assertThat(summed.length()).isLessThan(50 * 80 + text.length());
        Figures after = figures(Ledger.read(summed, toMs), HTTP, fromMs, toMs);
        assertThat(after.upMs()).isEqualTo(figures.upMs());
        assertThat(after.downMs()).isEqualTo(figures.downMs());
        assertThat(after.plannedMs()).isEqualTo(figures.plannedMs());
        assertThat(after.outages()).isCloseTo(figures.outages(), within(1));
        assertThat(Ledger.read(summed, toMs).summed(toMs - 10 * DAY_MS)).isEqualTo(summed);
    }

    @Test
    void layer_ofTwoServices_isAwayWhileOneIs() {
        Expectation data = new Expectation("data base", 0.99, 1000);
        String text =
                new Expected(0, HTTP, data).text()
                        + new Expected(0, SQL, data).text()
                        + changed(0, HTTP, Presence.UP)
                        + changed(0, SQL, Presence.UP)
                        + changed(HOUR_MS, HTTP, Presence.DOWN)
                        + changed(2 * HOUR_MS, SQL, Presence.DOWN)
                        + changed(3 * HOUR_MS, HTTP, Presence.UP)
                        + changed(4 * HOUR_MS, SQL, Presence.UP)
                        + changed(5 * HOUR_MS, SQL, Presence.UNKNOWN);
        AvailabilityReport report = Ledger.read(text, 8 * HOUR_MS).report(0, 8 * HOUR_MS);

        assertThat(report.layers()).hasSize(1);
        assertThat(report.layers().getFirst().name()).isEqualTo("data base");
        assertThat(report.layers().getFirst().figures())
                .isEqualTo(new Figures(0, 8 * HOUR_MS, 5 * HOUR_MS, 3 * HOUR_MS, 0, 1));
    }

    /** The cluster monitors from one machine, and from another after the first has failed. */
    @Test
    void service_watchedByOneMachineAfterAnother_hasOneHistory() {
        Ledger first =
                Ledger.read(
                        changed(0, HTTP, Presence.UP) + changed(2 * HOUR_MS, HTTP, Presence.DOWN),
                        3 * HOUR_MS);
        Ledger second =
                Ledger.read(
                        changed(4 * HOUR_MS, HTTP, Presence.DOWN)
                                + changed(5 * HOUR_MS, HTTP, Presence.UP)
                                + changed(5 * HOUR_MS, SQL, Presence.UP),
                        8 * HOUR_MS);
        Ledger all = Ledger.together(List.of(first, second));

        assertThat(figures(all, HTTP, 0, 8 * HOUR_MS))
                .isEqualTo(new Figures(0, 8 * HOUR_MS, 5 * HOUR_MS, 2 * HOUR_MS, 0, 1));
        assertThat(figures(all, SQL, 0, 8 * HOUR_MS).upMs()).isEqualTo(3 * HOUR_MS);
    }

    @Test
    void strip_ofAYear_showsAnOutageOfSeconds() {
        long yearMs = 365 * DAY_MS;
        String text =
                changed(0, HTTP, Presence.UP)
                        + changed(yearMs / 2, HTTP, Presence.DOWN)
                        + changed(yearMs / 2 + 5000, HTTP, Presence.UP);
        assertThat(text).hasSizeLessThan(100);
        AvailabilityReport.Row row =
                Ledger.read(text, yearMs).report(0, yearMs).services().getFirst();

        assertThat(row.periods())
                .extracting(AvailabilityReport.Period::presence)
                .containsExactly(Presence.UP, Presence.DOWN, Presence.UP);
        assertThat(row.periods().getLast().toMs()).isEqualTo(yearMs);
    }
}
