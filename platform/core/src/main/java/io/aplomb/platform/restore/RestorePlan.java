package io.aplomb.platform.restore;

import io.aplomb.base.Suggestions;
import io.aplomb.storage.backup.Gap;
import io.aplomb.storage.backup.JobReport;
import io.aplomb.storage.backup.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a restore will do, and what it needs. Immutable.
 *
 * @param gap that in the backups of the files
 * @param changedSecrets those that had other values at the moment, whether or not they are kept
 * @param releases the applications that have a release command
 */
public record RestorePlan(
        RestoreScope scope,
        RestoreGoal goal,
        Gap gap,
        List<String> changedSecrets,
        List<String> releases) {
    /** The name of the consequence that the backups do not reach the time. */
    public static final String EARLIER = "earlier";

    /**
     * A consequence that the administrator must accept by its name.
     *
     * @param alternative the options that avoid it; empty if there are none
     */
    public record Consequence(String name, String text, String alternative) {}

    /** Returns the time to which the rows return, or else the files; 0 for the latest. */
    public long timeMs() {
        return goal.database().or(goal::files).orElse(goal.request().moment()).timeMs();
    }

    private String time() {
        return timeMs() == 0 ? "the end of the backups" : JobReport.time(timeMs());
    }

    private String applications() {
        return String.join(", ", scope.names());
    }

    /** Returns the secrets that get other values. */
    public List<String> returningSecrets() {
        return changedSecrets.stream()
                .filter(name -> !goal.request().keptSecrets().contains(name))
                .toList();
    }

    /** Returns a heading, and a line for each part. */
    public List<String> lines() {
        List<String> parts = new ArrayList<>();
        if (goal.request().server()) {
            parts.add("the database server: all its databases as of " + time());
        } else {
            scope.databases()
                    .forEach(
                            name -> parts.add("the database %s: as of %s".formatted(name, time())));
        }
        goal.database()
                .ifPresent(_ ->
                        parts.add(
                                "its sequences and counters: stay ahead of the numbers that they have issued"));
        for (String directory : scope.directories()) {
            parts.add(
                    "the files in %s: %s"
                            .formatted(
                                    directory,
                                    goal.files().map(this::files).orElse("stay as they are")));
        }
        scope.valkeys().forEach(set -> parts.add("the keys in %s: %s".formatted(set, keys(set))));
        for (String name : changedSecrets) {
            parts.add(
                    "the secret %s: %s"
                            .formatted(
                                    name,
                                    returningSecrets().contains(name)
                                            ? "its value of that time"
                                            : "stays, although it had another value"));
        }
        for (String name : scope.names()) {
            parts.add(
                    "the release of %s: stays%s"
                            .formatted(
                                    name,
                                    releases.contains(name)
                                            ? ", and its release command runs"
                                            : ""));
        }
        return Stream.concat(
                        Stream.of("Plan: stop %s, and restore".formatted(applications())),
                        parts.stream().map(part -> "  " + part))
                .toList();
    }

    private String files(Moment files) {
        String time = JobReport.time(files.timeMs());
        return gap.equals(Gap.NONE)
                ? "as of %s; later ones are removed".formatted(time)
                : "those of %s that the backups of %s have; later ones are removed"
                        .formatted(time, gapTimes());
    }

    private String escapedFiles() {
        return "files that were created, and then changed or deleted, between " + gapTimes();
    }

    private String gapTimes() {
        return JobReport.time(gap.fromMs()) + " and " + JobReport.time(gap.toMs());
    }

    private String keys(String set) {
        return goal.keys().stream()
                .filter(moment -> moment.job().equals(set))
                .findFirst()
                .map(moment ->
                        moment.backup().isEmpty()
                                ? "are set aside in a backup, which leaves it empty"
                                : "as of " + JobReport.time(moment.timeMs()))
                .orElse("stay as they are");
    }

    /** Returns what prevents the restore. */
    public List<String> obstacles() {
        List<String> obstacles = new ArrayList<>(scope.conflicts(goal, returningSecrets()));
        List<String> parts = new ArrayList<>(List.of(RestoreRequest.FILES, RestoreRequest.VALKEY));
        scope.secrets().forEach(name -> parts.add(RestoreRequest.SECRET + name));
        for (String part : goal.request().kept()) {
            if (!parts.contains(part) && !goal.request().undo()) {
                obstacles.add(
                        "there is no part '%s' to keep; %s"
                                .formatted(part, Suggestions.advice(part, parts)));
            }
        }
        if (goal.database().isEmpty() && goal.files().isEmpty()) {
            obstacles.add("there is neither a database nor a directory of shared files to restore");
        }
        return obstacles;
    }

    /** Returns the error for some consequences that have not been accepted. */
    public String refusal(List<Consequence> refused) {
        StringBuilder text = new StringBuilder("nothing was changed, because");
        for (Consequence each : refused) {
            text.append("\n  ").append(each.text());
            if (!each.alternative().isEmpty()) {
                text.append("; to avoid that, add: ").append(each.alternative());
            }
        }
        return text.append("\n  to accept that, add: --confirm ")
                .append(
                        consequences().stream()
                                .map(Consequence::name)
                                .collect(Collectors.joining(",")))
                .toString();
    }

    /** Returns the report of the finished restore. */
    public String result() {
        String restored = "Restored %s to %s".formatted(applications(), time());
        return gap.equals(Gap.NONE)
                ? restored + "."
                : "%s, but it may lack %s.".formatted(restored, escapedFiles());
    }

    private String loss(String application) {
        String writes = "%s gives up all its writes after %s".formatted(application, time());
        return gap.equals(Gap.NONE)
                ? writes
                : "%s, and may lose %s".formatted(writes, escapedFiles());
    }

    /** Returns the consequences. Neither value of a changed secret is safe for every secret. */
    public List<Consequence> consequences() {
        List<Consequence> all = new ArrayList<>();
        for (String name : scope.names()) {
            all.add(new Consequence(name, loss(name), ""));
        }
        Moment asked = goal.request().moment();
        if (asked.backup().isEmpty() && timeMs() < asked.timeMs()) {
            all.add(
                    new Consequence(
                            EARLIER,
                            "the backups have nothing between %s and %s"
                                    .formatted(time(), JobReport.time(asked.timeMs())),
                            ""));
        }
        for (String name : returningSecrets()) {
            String part = RestoreRequest.SECRET + name;
            all.add(
                    new Consequence(
                            part,
                            "the secret %s gets a former value, which the restored data needs if it is a key, but which may have been revoked"
                                    .formatted(name),
                            "--keep " + part));
        }
        return all;
    }
}
