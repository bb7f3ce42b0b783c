package io.aplomb.platform.cli;

import io.aplomb.api.platform.ServiceOverview.LastRebuild;
import io.aplomb.base.command.Arguments;
import io.aplomb.platform.apply.Applier;
import io.aplomb.platform.apply.ApplyRequest;
import io.aplomb.platform.apply.DaemonCluster;
import io.aplomb.platform.apply.Observer;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.compile.PlatformOperation;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.plan.Rebuild;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.storage.backup.JobReport;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The command {@code aplomb rebuild}, on one of the new machines. */
record RebuildCommand(DaemonCluster cluster, PrintStream out) {
    /** Runs the command. */
    void run(Arguments command) throws IOException, InterruptedException {
        long startMs = System.currentTimeMillis();
        Platform site;
        try (PlatformBackup backup = PlatformBackup.open(command, "rebuild", out)) {
            Source source =
                    command.has(PlatformSpec.BUNDLE)
                            ? source(backup, PlatformCommands.bundle(command))
                            : source(backup, PlatformSpec.file(command));
            site = source.contents().main();
            if (!site.nodes().contains(cluster.self())) {
                throw new IOException(
                        "%s has no node named '%s'; write the names and addresses of the new machines in it, and repeat the command"
                                .formatted(PlatformSpec.file(command), cluster.self()));
            }
            source = source.on(cluster, site);
            new Applier(
                            cluster,
                            source,
                            PlatformCommands.compile(source, site),
                            PlatformCommands.options(command),
                            out::println)
                    .run(
                            new ApplyRequest.Restore(
                                    backup.rebuild(site, false)
                                            .withFilesLast(command.has(PlatformSpec.FILES_LAST))));
            long endMs = System.currentTimeMillis();
            Optional<LastRebuild> last =
                    Optional.of(
                            new LastRebuild(endMs, endMs - startMs, backup.sizeBytes(site), false));
            var _ = cluster.local().update(RunValue.LAST_REBUILD, known -> known.or(() -> last));
        }
        out.printf(
                "Rebuilt %s in %s.%n",
                site.name(), PlatformBackup.duration(System.currentTimeMillis() - startMs));
        // After an interruption, the repository may have newer backups than were restored.
        for (PlatformOperation.Restore each : Rebuild.restored(new Observer(cluster).journal())) {
            out.printf(
                    "  %s: as of %s, %s before the start%n",
                    each.subject(),
                    JobReport.time(each.untilMs()),
                    PlatformBackup.duration(startMs - each.untilMs()));
        }
    }

    private Source source(PlatformBackup backup, Source sent) throws IOException {
        out.print(backup.difference(sent.file().toString()));
        return backup.source(sent);
    }

    private Source source(PlatformBackup backup, String file)
            throws IOException, InterruptedException {
        if (!Files.exists(Path.of(file))) {
            List<String> outside = backup.writeTo(Path.of(file));
            out.printf("Wrote %s and its local files from the backup.%n", file);
            outside.forEach(each ->
                    out.printf(
                            "Note: %s is not written; provide it before the next aplomb apply%n",
                            each));
        }
        out.print(backup.difference(file));
        return backup.source(file);
    }
}
