package io.aplomb.lab.cli;

import io.aplomb.base.command.Arguments;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.cli.Invocation;
import io.aplomb.platform.cli.PlatformBackup;
import io.aplomb.platform.cli.PlatformSpec;
import io.aplomb.platform.model.LabPart;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.plan.Plan;
import io.aplomb.platform.rehearsal.Staging;
import io.aplomb.storage.backup.JobReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The command {@code aplomb apply --refresh}. It restores and masks production's data in a lab on
 * this computer, so that the staging platform gets neither the key of the backups, nor a secret,
 * nor data that is not masked.
 */
record StagingRefresh(LabPlatforms platforms) {
    private static final String LAB = "refresh";

    /**
     * Runs the command, and returns its exit code.
     *
     * @param dispatch runs the rest of it on the staging platform
     */
    int run(Invocation invocation, LabPlatforms.Dispatch dispatch)
            throws IOException, InterruptedException {
        Arguments command = PlatformSpec.parse(invocation);
        Source opened = Source.open(invocation.file());
        Source source = invocation.lab().isPresent() ? opened.checked() : opened.complete();
        Platform site = source.contents().main();
        Set<LabPart> parts = PlatformSpec.keptParts(command);
        if (site.files().isPresent()) {
            // The lab restores the shared files with rsync, which the staging file may not require.
            Path _ = SystemPrograms.find("rsync", "rsync");
        }
        try (TemporaryLab lab = TemporaryLab.reserve(platforms, LAB)) {
            Path archive = lab.sibling("zip");
            archive.toFile().deleteOnExit();
            long asOfMs;
            try (PlatformBackup backup = lab.openBackup(command)) {
                check(new Staging(source.contents(), backup.source().contents()), command);
                asOfMs = backup.dataAsOfMs(site);
                // The restore can take hours, so an unreachable or unsuitable target is found
                // first.
                if (dispatch.run(plan(invocation)) != 0) {
                    throw new IOException(
                            "the file cannot be applied to %s, so nothing was restored"
                                    .formatted(site.name()));
                }
                lab.create(source.file(), parts);
                lab.start(site.machines().keySet());
                new RebuildRehearsal(platforms, LabDirectories.of(platforms.environment()))
                        .copy(backup, site, true, lab.directory());
            }
            List<String> arguments =
                    new ArrayList<>(
                            List.of(
                                    "apply",
                                    invocation.file(),
                                    PlatformSpec.REFRESH,
                                    PlatformSpec.DATA + "=" + archive,
                                    PlatformSpec.LAB_DIRECTORY + "=" + lab.directory()));
            arguments.addAll(RebuildRehearsal.backupOptions(command, lab.directory()));
            command.list(PlatformSpec.CONFIRM)
                    .forEach(name -> arguments.add(PlatformSpec.CONFIRM + "=" + name));
            platforms
                    .out()
                    .println(
                            "Restoring the data in a lab on this computer, where any mask commands run");
            if (platforms.runOn(lab.directory(), site.nodes().getFirst(), arguments) != 0) {
                throw new IOException(
                        "the data was not prepared, so %s is unchanged".formatted(site.name()));
            }
            lab.remove();
            platforms.out().println("Sending the data to " + site.name());
            int code = dispatch.run(invocation.with(PlatformSpec.DATA + "=" + archive));
            Files.delete(archive);
            if (code == 0) {
                platforms
                        .out()
                        .printf("%s has the data as of %s.%n", site.name(), JobReport.time(asOfMs));
            }
            return code;
        }
    }

    private static Invocation plan(Invocation refresh) {
        return new Invocation(
                List.of("plan", refresh.file()), Optional.empty(), refresh.lab(), Optional.empty());
    }

    private static void check(Staging staging, Arguments command) throws IOException {
        if (!staging.obstacles().isEmpty()) {
            throw new IOException(
                    "the data cannot be copied:\n  " + String.join("\n  ", staging.obstacles()));
        }
        for (Plan.Confirmation confirmation : staging.confirmations()) {
            if (!PlatformSpec.isConfirmed(command, confirmation)) {
                throw new IOException(
                        "nothing was changed, because %s\n  to accept that, add: --confirm %s"
                                .formatted(confirmation.consequence(), confirmation.name()));
            }
        }
    }
}
