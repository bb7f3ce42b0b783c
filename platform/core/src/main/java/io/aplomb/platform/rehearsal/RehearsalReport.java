package io.aplomb.platform.rehearsal;

import io.aplomb.storage.backup.JobReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of a rehearsal. Its JSON is a public format. Immutable.
 *
 * @param checks the findings, each of which is one line of the text
 */
public record RehearsalReport(
        String platform,
        boolean passed,
        List<Check> checks,
        Restore restore,
        Measurements measurements) {
    private static final int MAX_ITEMS = 3;
    private static final int MAX_LINE_CHARS = 240;

    /** A finding, and whether the release is acceptable in that respect. */
    public record Check(String name, boolean passed, String text) {}

    /**
     * The restore of the backups in the lab.
     *
     * @param dataAsOfMs the time up to which the database is restored, or else the shared files
     * @param sizeBytes the size of the backups' data
     * @param kept whether an earlier rehearsal has done it
     */
    public record Restore(long dataAsOfMs, long sizeBytes, long durationMs, boolean kept) {}

    /**
     * Judges the measurements.
     *
     * @param lockLimitMs the longest time for which a table may be blocked
     * @param warnings what the rehearsal could not learn from production
     */
    public static RehearsalReport of(
            String platform,
            Restore restore,
            Measurements measured,
            long lockLimitMs,
            List<String> warnings) {
        List<Check> checks = new ArrayList<>(List.of(restore(restore), pages(measured.pages())));
        checks.add(change(measured.change()));
        releaseCommands(measured.releaseCommands()).ifPresent(checks::add);
        measured.database().ifPresent(tables -> checks.add(locks(tables, lockLimitMs)));
        measured.database().flatMap(tables -> schema(tables.schema())).ifPresent(checks::add);
        checks.add(formerVersion(measured.pages()));
        checks.add(newVersion(measured.pages()));
        checks.add(requests(measured));
        measured.rollback().map(RehearsalReport::rollback).ifPresent(checks::add);
        if (!warnings.isEmpty()) {
            checks.add(new Check("warning", true, String.join("; ", warnings)));
        }
        return new RehearsalReport(
                platform, checks.stream().allMatch(Check::passed), checks, restore, measured);
    }

    /** Returns the report as at most 15 lines. */
    public String text() {
        StringBuilder text =
                new StringBuilder(
                        "The rehearsal of %s has %s.\n"
                                .formatted(platform, passed ? "passed" : "FAILED"));
        for (Check check : checks) {
            String line =
                    "%-6s %-15s  %s"
                            .formatted(
                                    check.passed() ? "" : "FAILED",
                                    check.name(),
                                    check.text().replaceAll("[\\p{Cc}\\s]+", " "));
            text.append(
                            line.length() > MAX_LINE_CHARS
                                    ? line.substring(0, MAX_LINE_CHARS) + "..."
                                    : line)
                    .append('\n');
        }
        return text.toString();
    }

    private static Check restore(Restore restore) {
        return new Check(
                "restore",
                true,
                "%s%s; the data is as of %s"
                        .formatted(
                                seconds(restore.durationMs()),
                                restore.kept() ? ", in an earlier rehearsal" : "",
                                JobReport.time(restore.dataAsOfMs())));
    }

    private static Check pages(List<PageResult> pages) {
        long working = working(pages);
        long redirected = pages.stream().filter(page -> page.before().redirects()).count();
        List<String> failing =
                pages.stream()
                        .filter(page -> !page.before().works())
                        .map(page -> "%s (%s)".formatted(page.path(), page.before().text()))
                        .toList();
        return new Check(
                "pages",
                working > 0,
                "%d of %d work before the change".formatted(working, pages.size())
                        + (redirected == 0 ? "" : ", but %d only redirect".formatted(redirected))
                        + (failing.isEmpty() ? "" : "; not " + list(failing)));
    }

    private static long working(List<PageResult> pages) {
        return pages.stream().filter(page -> page.before().works()).count();
    }

    private static Check change(Measurements.Change change) {
        if (!change.failure().isEmpty()) {
            return new Check("apply", false, change.failure().lines().findFirst().orElse(""));
        }
        String confirmations =
                change.confirmations().isEmpty()
                        ? ""
                        : "; it needs --confirm " + String.join(",", change.confirmations());
        String secrets =
                change.generatedSecrets().isEmpty()
                        ? ""
                        : ", with random values for " + list(change.generatedSecrets());
        return new Check(
                "apply",
                true,
                change.steps() == 0
                        ? "no changes: the backup has this file and these releases"
                        : "%d step(s) in %s%s%s"
                                .formatted(
                                        change.steps(),
                                        seconds(change.durationMs()),
                                        secrets,
                                        confirmations));
    }

    private static Optional<Check> releaseCommands(List<Measurements.ReleaseCommand> commands) {
        List<String> texts = new ArrayList<>();
        boolean passed = true;
        for (Measurements.ReleaseCommand command : commands) {
            String text =
                    "%s for %s".formatted(seconds(command.durationMs()), command.application());
            if (command.lastOutput().isEmpty()) {
                texts.add(text);
            } else {
                texts.addFirst(text + ", ending with: " + String.join(" ", command.lastOutput()));
                passed = false;
            }
        }
        return texts.isEmpty()
                ? Optional.empty()
                : Optional.of(new Check("release command", passed, list(texts)));
    }

    private static Check locks(Measurements.Tables tables, long limitMs) {
        if (!tables.failure().isEmpty()) {
            return new Check("locks", false, "not measured: " + tables.failure());
        }
        List<String> texts = new ArrayList<>();
        tables.writes().ifPresent(blocked -> texts.add(blocked("writes to", blocked)));
        tables.reads().ifPresent(blocked -> texts.add(blocked("reads of", blocked)));
        boolean passed =
                Stream.concat(tables.writes().stream(), tables.reads().stream())
                        .allMatch(blocked -> blocked.durationMs() <= limitMs);
        return new Check(
                "locks",
                passed,
                texts.isEmpty()
                        ? "none of %d table(s) was found blocked".formatted(tables.count())
                        : "%s; the limit is %s"
                                .formatted(String.join(", and ", texts), seconds(limitMs)));
    }

    private static String blocked(String access, BlockedTimes.Blocked blocked) {
        return "%s %s were blocked for %s"
                .formatted(access, blocked.table(), seconds(blocked.durationMs()));
    }

    /** A column that is no longer used may be removed, so only the pages can fail that. */
    private static Optional<Check> schema(SchemaChange change) {
        List<String> texts = new ArrayList<>();
        if (!change.required().isEmpty()) {
            texts.add(
                    "the former version cannot insert rows, since it gives no value to %s (add a default)"
                            .formatted(list(change.required())));
        }
        if (!change.possiblyRequired().isEmpty()) {
            texts.add(
                    "check that the former version always fills "
                            + list(change.possiblyRequired()));
        }
        if (!change.removed().isEmpty()) {
            texts.add("removed " + list(change.removed()));
        }
        return texts.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Check("schema", change.required().isEmpty(), String.join("; ", texts)));
    }

    private static Check formerVersion(List<PageResult> pages) {
        List<String> problems =
                pages.stream().flatMap(page -> page.formerProblem().stream()).toList();
        if (!problems.isEmpty()) {
            return new Check(
                    "former version",
                    false,
                    "%d page(s) fail or are much slower after the change: %s"
                            .formatted(problems.size(), list(problems)));
        }
        List<String> stages = new ArrayList<>();
        if (pages.stream().anyMatch(page -> page.migrated().isPresent())) {
            stages.add("after the release command");
        }
        if (pages.stream().anyMatch(page -> page.rolledBack().isPresent())) {
            stages.add("after the rollback");
        }
        return new Check(
                "former version",
                true,
                stages.isEmpty()
                        ? "not checked"
                        : "its %d page(s) work %s"
                                .formatted(working(pages), String.join(", and ", stages)));
    }

    private static Check newVersion(List<PageResult> pages) {
        if (pages.stream().noneMatch(page -> page.after().isPresent())) {
            return new Check("new version", true, "not checked");
        }
        List<String> problems =
                pages.stream().flatMap(page -> page.newProblem(pages).stream()).toList();
        long working =
                pages.stream()
                        .filter(page -> page.after().filter(Answer::works).isPresent())
                        .count();
        return new Check(
                "new version",
                problems.isEmpty(),
                problems.isEmpty()
                        ? "%d page(s) work, and none is much slower".formatted(working)
                        : "%d page(s) fail or are much slower: %s"
                                .formatted(problems.size(), list(problems)));
    }

    private static Check requests(Measurements measured) {
        long failed = measured.requests().failed();
        String text =
                "%d of %d failed meanwhile; the longest took %s"
                        .formatted(
                                failed,
                                measured.requests().sent(),
                                seconds(measured.requests().longestMs()));
        return new Check(
                "requests",
                failed == 0,
                failed == 0
                        ? text
                        : "%s; %s: %s"
                                .formatted(
                                        text,
                                        measured.requests().firstFailure(),
                                        list(measured.failedPaths())));
    }

    private static Check rollback(Measurements.Rollback rollback) {
        boolean passed = rollback.failure().isEmpty();
        return new Check(
                "rollback", passed, passed ? seconds(rollback.durationMs()) : rollback.failure());
    }

    private static String list(List<String> items) {
        return items.size() <= MAX_ITEMS
                ? String.join(", ", items)
                : "%s and %d more"
                        .formatted(
                                String.join(", ", items.subList(0, MAX_ITEMS)),
                                items.size() - MAX_ITEMS);
    }

    private static String seconds(long durationMs) {
        return durationMs < 100
                ? "under 0.1 s"
                : String.format(Locale.ROOT, "%.1f s", durationMs / 1000.0);
    }
}
