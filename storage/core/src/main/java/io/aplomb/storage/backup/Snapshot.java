package io.aplomb.storage.backup;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A snapshot in a restic repository. Immutable.
 *
 * @param timeMs when restic began to write it
 * @param tags the tags of the form {@code KEY=VALUE}
 * @param paths the files or directories that it holds
 */
public record Snapshot(String id, long timeMs, Map<String, String> tags, List<String> paths) {
    /** The key of the tag with the {@link JobSettings#id}. */
    public static final String JOB = "job";

    static final String OWNER = "owner";
    static final String KIND = "kind";
    static final String SERIES = "series";
    static final String NUMBER = "number";
    static final String UNTIL = "until";
    static final String ORIGIN = "origin";
    static final String POSITION = "position";
    static final String PROGRAMS = "programs";

    /** The entries of a {@link Job#definition} that select the programs which can read its data. */
    private static final Pattern PROGRAM_OPTION =
            Pattern.compile("--(major-version|program-directory)=.+");

    /** The content of a snapshot. */
    public enum Kind {
        /** A {@link Backup}. */
        BASE,
        /** The {@link Backup.Details#supplement} of a backup. */
        SUPPLEMENT,
        /** Files of a database's log. */
        LOG,
        /** The encoded {@link Job}, for a cluster that imports the repository. */
        DESCRIPTION;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Copies the collections. */
    public Snapshot {
        tags = Map.copyOf(tags);
        paths = List.copyOf(paths);
    }

    /** Returns the tags for a new snapshot. */
    public static Map<String, String> tags(Job job, Destination destination, Kind kind) {
        return Map.of(
                "name",
                job.name(),
                JOB,
                job.settings().id(),
                OWNER,
                destination.owner(),
                KIND,
                kind.label());
    }

    /**
     * Returns the tags for the copy of a source. They keep the version of a database, which an
     * upgrade changes in the job.
     *
     * @param definition the present {@link Job#definition}
     */
    public static Map<String, String> baseTags(
            Job job, Destination destination, List<String> definition) {
        Map<String, String> tags = new TreeMap<>(tags(job, destination, Kind.BASE));
        List<String> programs =
                definition.stream().filter(PROGRAM_OPTION.asMatchPredicate()).toList();
        if (!programs.isEmpty()) {
            tags.put(PROGRAMS, String.join("\n", programs));
        }
        return tags;
    }

    /** Returns a {@link Job#definition} with the programs of this copy, if its tags name them. */
    List<String> withOwnPrograms(List<String> definition) {
        List<String> own = tag(PROGRAMS).lines().filter(PROGRAM_OPTION.asMatchPredicate()).toList();
        return own.isEmpty()
                ? definition
                : Stream.concat(
                                definition.stream()
                                        .filter(PROGRAM_OPTION.asMatchPredicate().negate()),
                                own.stream())
                        .toList();
    }

    /** Returns the tags for the description of a job in a repository that no cluster writes to. */
    public static Map<String, String> descriptionTags(Job job) {
        return Map.of(JOB, job.settings().id(), KIND, Kind.DESCRIPTION.label());
    }

    /**
     * Returns the tags for a snapshot of log files.
     *
     * @param archive the state of the archive with this snapshot
     * @param origin the name of the log within which the names of the files are unique
     */
    public static Map<String, String> logTags(
            Job job, Destination destination, Archive archive, String origin) {
        Map<String, String> tags = new TreeMap<>(tags(job, destination, Kind.LOG));
        tags.put(SERIES, Long.toString(archive.series()));
        tags.put(NUMBER, Long.toString(archive.next() - 1));
        tags.put(UNTIL, Long.toString(archive.untilMs()));
        tags.put(POSITION, archive.position());
        tags.put(ORIGIN, origin);
        return tags;
    }

    /** Returns the snapshots that describe a job, newest first. */
    public static List<Snapshot> descriptions(List<Snapshot> all) {
        return all.stream()
                .filter(each -> each.is(Kind.DESCRIPTION))
                .sorted(Comparator.comparingLong(Snapshot::timeMs).reversed())
                .toList();
    }

    /** Returns whether this is the copy or the supplement of a backup. */
    public boolean isPartOf(Backup backup) {
        String supplement = backup.details().supplement();
        return id.startsWith(backup.snapshot())
                || (!supplement.isEmpty() && id.startsWith(supplement));
    }

    /** Returns the value of a tag, which is empty if it is absent. */
    public String tag(String key) {
        return tags.getOrDefault(key, "");
    }

    /** Returns the name of the log within which the names of this snapshot's files are unique. */
    public String origin() {
        return tag(ORIGIN);
    }

    long number(String key) {
        return tag(key).matches("\\d{1,18}") ? Long.parseLong(tag(key)) : 0;
    }

    /** Returns whether this snapshot has a kind of content. */
    public boolean is(Kind kind) {
        return tag(KIND).equals(kind.label());
    }

    boolean belongsTo(Job job) {
        return tag(JOB).equals(job.settings().id());
    }
}
