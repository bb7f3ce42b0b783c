package io.aplomb.storage.backup.node;

import io.aplomb.host.rpc.Json;
import io.aplomb.storage.backup.Backup;
import io.aplomb.storage.backup.JobReport;
import io.aplomb.storage.restic.LaterFiles;
import io.aplomb.storage.restic.SpaceGuard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The files that later backups add to those of a backup, so that they reach a time. Not
 * thread-safe.
 */
final class LaterBackups {
    private static final int MAX_NAMED = 10;

    private final RunContext context;
    private final Backup backup;
    private final long timeMs;
    private final List<Backup> following;
    private final List<Path> tooNew = new ArrayList<>();

    LaterBackups(RunContext context, Backup backup, long timeMs) throws IOException {
        this.context = context;
        this.backup = backup;
        this.timeMs = timeMs;
        this.following = context.job().following(backup, timeMs);
    }

    /** Completes the extracted files of the backup. */
    void addTo(Path copy) throws IOException, InterruptedException {
        for (Backup each : following) {
            context.task().step("adding files of backup " + each.snapshot());
            LaterFiles files =
                    new LaterFiles(
                            backup.snapshot(), each.snapshot(), context.supplement(each), timeMs);
            SpaceGuard.run(
                    copy,
                    () -> {
                        tooNew.addAll(files.addTo(context.restic(), copy));
                        return "";
                    });
        }
    }

    /**
     * Returns the end of a result, which says how far the files reach towards the time.
     *
     * @param restored relative to the source; empty for all of it
     */
    String description(Path restored) {
        StringBuilder text = new StringBuilder();
        Backup last = following.isEmpty() ? backup : following.getLast();
        if (!following.isEmpty()) {
            text.append(
                    ", with the files until %s of backup %s"
                            .formatted(JobReport.time(timeMs), last.snapshot()));
        }
        if (last.untilMs() < timeMs) {
            text.append("; no backup has the changes after " + JobReport.time(last.untilMs()));
        }
        List<String> names =
                tooNew.stream()
                        .filter(each -> restored.toString().isEmpty() || each.startsWith(restored))
                        .map(each -> Json.write(each.toString()))
                        .sorted()
                        .toList();
        if (!names.isEmpty()) {
            text.append(
                    "; %d file(s) have later contents, since no backup has those of that time: %s%s"
                            .formatted(
                                    names.size(),
                                    names.stream()
                                            .limit(MAX_NAMED)
                                            .collect(Collectors.joining(", ")),
                                    names.size() > MAX_NAMED ? ", ..." : ""));
        }
        return text.toString();
    }
}
