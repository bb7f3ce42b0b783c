package io.aplomb.lab.cli;

import io.aplomb.base.command.Arguments;
import io.aplomb.lab.IsolationMode;
import io.aplomb.lab.topology.Topology;
import io.aplomb.platform.apply.Applier;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.cli.Invocation;
import io.aplomb.platform.cli.PlatformBackup;
import io.aplomb.platform.cli.PlatformSpec;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.plan.Rebuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The command {@code aplomb rebuild --lab}. The machines of a lab can reach nothing outside it, so
 * they rebuild the platform from a copy of the backups that this process makes.
 */
record RebuildRehearsal(LabPlatforms platforms, LabDirectories labs) {
    private static final String DEFAULT_LAB = "rebuild";

    /** The directory of the copy, within that of the lab. No machine can have this name. */
    static final String WORK = "rebuild.d";

    /** The repository in that directory. */
    static final String REPOSITORY = "repository";

    private static final String KEY = "key";

    /** Runs the command, and returns its exit code. The lab stays up. */
    int run(Invocation invocation) throws IOException, InterruptedException {
        Arguments command = PlatformSpec.parse(invocation);
        long startMs = System.currentTimeMillis();
        String name = invocation.lab().filter(named -> !named.isEmpty()).orElse(DEFAULT_LAB);
        if (!Topology.isName(name)) {
            throw new IOException("'%s' cannot be the name of a lab".formatted(name));
        }
        removeEarlier(name);
        Path file = Path.of(invocation.file());
        Path lab;
        Platform site;
        try (PlatformBackup backup =
                PlatformBackup.open(
                        command, labs.uniqueName("rehearsal-" + name), platforms.out())) {
            Source source = backup.source(file.toString());
            site = source.contents().main();
            Optional<Path> booted =
                    new LabStart(labs, platforms, platforms.out(), platforms.err())
                            .boot(
                                    source.file().toString(),
                                    name,
                                    new LabOptions(IsolationMode.best(), false, Set.of(), false));
            if (booted.isEmpty()) {
                return 1;
            }
            lab = booted.get();
            copy(backup, site, false, lab);
        }
        int code = rebuild(lab, site, command, Optional.of(file));
        platforms
                .out()
                .printf(
                        "The rehearsal has %s %s. The lab has your data and secrets; to remove it: aplomb lab down %s%n",
                        code == 0 ? "taken" : "failed after",
                        PlatformBackup.duration(System.currentTimeMillis() - startMs),
                        name);
        return code;
    }

    /** A rehearsal that continued an earlier one would report neither its time nor today's data. */
    private void removeEarlier(String name) throws IOException {
        Path lab = labs.directory(name);
        if (labs.isUp(name) && Files.exists(lab.resolve(WORK))) {
            platforms.out().println("Removing the lab of the previous rehearsal");
            var _ = LabControlProtocol.ask(LabDirectories.socket(lab), List.of("down"));
            LabStart.awaitEnd(lab);
        }
    }

    /** Copies into a lab what the rebuild of a platform, or only of its data, needs. */
    void copy(PlatformBackup backup, Platform site, boolean dataOnly, Path lab)
            throws IOException, InterruptedException {
        platforms.out().println("Copying the backups into the lab");
        backup.copyTo(
                site,
                dataOnly,
                Files.createDirectories(lab.resolve(WORK).resolve(REPOSITORY)),
                lab.resolve(WORK).resolve(KEY),
                line -> platforms.out().println(Applier.INDENT + line));
    }

    /**
     * Rebuilds a platform from that copy, and returns the exit code.
     *
     * @param file the user's platform file; if there is none, that of the backup is used
     */
    int rebuild(Path lab, Platform site, Arguments command, Optional<Path> file)
            throws IOException {
        Path used =
                file.filter(Files::exists).isPresent()
                        ? file.orElseThrow()
                        : Files.createDirectory(lab.resolve(WORK).resolve("files"))
                                .resolve(file.orElse(Path.of("platform.yaml")).getFileName());
        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                "rebuild",
                                used.toString(),
                                PlatformSpec.CONFIRM,
                                Rebuild.CONFIRMATION));
        if (command.has(PlatformSpec.FILES_LAST)) {
            arguments.add(PlatformSpec.FILES_LAST);
        }
        arguments.addAll(backupOptions(command, lab));
        return platforms.runOn(lab, site.nodes().getFirst(), arguments);
    }

    /** Returns the options with which a command in a lab reads that copy. */
    static List<String> backupOptions(Arguments command, Path lab) {
        List<String> options =
                new ArrayList<>(
                        List.of(PlatformSpec.KEY, lab.resolve(WORK).resolve(KEY).toString()));
        command.value(PlatformSpec.TIME)
                .ifPresent(time -> options.addAll(List.of(PlatformSpec.TIME, time)));
        return options;
    }
}
