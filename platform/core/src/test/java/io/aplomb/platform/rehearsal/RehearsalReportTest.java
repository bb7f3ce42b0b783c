package io.aplomb.platform.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.platform.drill.Report;
import io.aplomb.platform.rehearsal.SchemaChange.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RehearsalReportTest {
    private static final Answer FAST = new Answer(200, "", 10);
    private static final Answer ERROR = new Answer(500, "", 10);
    private static final Answer MISSING = new Answer(404, "", 1);
    private static final List<Column> COLUMNS =
            List.of(
                    new Column("users", "id", true, false),
                    new Column("users", "name", false, false));

    private final List<PageResult> pages =
            new ArrayList<>(List.of(page("/", FAST, FAST, FAST, FAST)));
    private final BlockedTimes writes = new BlockedTimes();
    private List<Column> columns = COLUMNS;
    private String failure = "";
    private String watchFailure = "";
    private long failedRequests;

    private static PageResult page(
            String path, Answer before, Answer migrated, Answer after, Answer back) {
        return new PageResult(
                "web",
                path,
                false,
                before,
                Optional.of(migrated),
                Optional.of(after),
                Optional.of(back));
    }

    private static PageResult named(String application, Answer after) {
        return new PageResult(
                application,
                "/new",
                true,
                MISSING,
                Optional.empty(),
                Optional.of(after),
                Optional.empty());
    }

    private RehearsalReport report() {
        return RehearsalReport.of(
                "shop",
                new RehearsalReport.Restore(0, 1, 90_000, false),
                new Measurements(
                        new Measurements.Change(
                                5, 20_000, failure, List.of("tls"), List.of("bank")),
                        List.of(
                                new Measurements.ReleaseCommand(
                                        "web",
                                        1_200,
                                        failure.isEmpty() ? List.of() : List.of("duplicate\nkey"))),
                        Optional.of(
                                new Measurements.Tables(
                                        2,
                                        Optional.empty(),
                                        writes.longest(),
                                        SchemaChange.of(COLUMNS, columns),
                                        watchFailure)),
                        pages,
                        new Report.Requests(100, failedRequests, 0, 0, 50, "status 500"),
                        List.of("/"),
                        Optional.of(new Measurements.Rollback(8_000, failure))),
                3_000,
                List.of("one", "two"));
    }

    private List<String> failed() {
        RehearsalReport report = report();
        List<String> names =
                report.checks().stream()
                        .filter(check -> !check.passed())
                        .map(RehearsalReport.Check::name)
                        .toList();
        assertThat(report.passed()).isEqualTo(names.isEmpty());
        return names;
    }

    @Test
    void goodRelease_passes_andNamesItsConfirmations() {
        assertThat(failed()).isEmpty();
        assertThat(report().text())
                .contains("has passed", "--confirm tls", "random values for bank", "1.2 s for web");
    }

    @Test
    void formerVersion_failsIfItBreaksInEitherStage() {
        pages.add(page("/running", FAST, ERROR, FAST, FAST));
        pages.add(page("/restarted", FAST, FAST, FAST, MISSING));

        assertThat(failed()).containsExactly("former version");
        assertThat(report().text()).contains("/running (status 500), /restarted (status 404)");
    }

    @Test
    void page_isMuchSlowerOnlyByAFactorAndByATime() {
        pages.add(page("/a", FAST, FAST, new Answer(200, "", 109), FAST));
        Answer slow = new Answer(200, "", 500);
        pages.add(page("/b", slow, slow, new Answer(200, "", 1_499), slow));
        assertThat(failed()).isEmpty();

        pages.add(page("/c", FAST, FAST, new Answer(200, "", 110), FAST));
        assertThat(failed()).containsExactly("new version");
        assertThat(report().text()).contains("/c (110 ms instead of 10)");
    }

    @Test
    void pageThatFailedBefore_isNoFinding_butOnePageMustWork() {
        pages.add(page("/external", ERROR, ERROR, ERROR, ERROR));
        assertThat(failed()).isEmpty();

        pages.removeFirst();
        assertThat(failed()).containsExactly("pages");
    }

    @Test
    void namedPage_mustWorkInOneApplication() {
        pages.add(named("web", MISSING));
        assertThat(failed()).containsExactly("new version");

        pages.add(named("blog", FAST));
        assertThat(failed()).isEmpty();
    }

    @Test
    void lock_countsWhileEveryAttemptIsBlocked_unlessItWasThereBefore() {
        writes.blocked("leader", 0, 60_000);
        writes.free("users");
        writes.blocked("users", 1_000, 1_010);
        writes.blocked("users", 3_990, 4_000);
        writes.free("users");
        writes.blocked("users", 5_000, 5_010);
        assertThat(failed()).isEmpty();

        writes.blocked("users", 8_090, 8_100);
        assertThat(failed()).containsExactly("locks");
        assertThat(report().text()).contains("writes to users were blocked for 3.1 s");
    }

    @Test
    void locksThatWereNotMeasured_doNotPass() {
        watchFailure = "connection refused";

        assertThat(failed()).containsExactly("locks");
    }

    @Test
    void schema_failsOnlyForARequiredColumnOfAFormerTable() {
        columns = List.of(COLUMNS.getFirst(), new Column("groups", "id", true, false));
        assertThat(failed()).isEmpty();
        assertThat(report().text()).contains("removed users.name");

        columns = List.of(COLUMNS.getFirst(), new Column("users", "country", true, false));
        assertThat(failed()).containsExactly("schema");
    }

    @Test
    void columnThatTheFormerVersionOrATriggerMayFill_isOnlyNamed() {
        columns =
                List.of(
                        COLUMNS.getFirst(),
                        new Column("users", "name", true, false),
                        new Column("users", "country", true, true));

        assertThat(failed()).isEmpty();
        assertThat(report().text()).contains("always fills users.country, users.name\n");
    }

    @Test
    void pageThatBeginsToRedirect_fails() {
        Answer redirect = new Answer(302, "", 1);
        pages.add(page("/private", redirect, redirect, redirect, redirect));
        assertThat(failed()).isEmpty();

        pages.add(page("/catalog", FAST, redirect, FAST, FAST));
        pages.add(page("/search", FAST, FAST, redirect, FAST));
        assertThat(failed()).containsExactly("former version", "new version");
        assertThat(report().text()).contains("/catalog (status 302)", "/search (status 302)");
    }

    @Test
    void everythingFails_textHasAtMostFifteenLines() {
        failure = "first\nsecond";
        failedRequests = 1;
        watchFailure = "a\nb";
        columns = List.of(new Column("users", "country", true, false));
        for (int number = 0; number < 30; number++) {
            pages.add(page("/" + number, FAST, ERROR, ERROR, ERROR));
        }

        assertThat(failed()).hasSize(8);
        assertThat(report().text().lines()).hasSizeLessThanOrEqualTo(15);
    }
}
