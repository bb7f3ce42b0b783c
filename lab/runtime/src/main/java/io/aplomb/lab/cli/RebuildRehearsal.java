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
    private static final String WORK = "rebuild.d";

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
                PlatformBackup.open(command, "rehearsal-" + name, platforms.out())) {
            Source source = backup.source(file.toString());
            site = source.contents().main();
            Optional<Path> booted =
                    new LabStart(labs, platforms, platforms.out(), platforms.err())
                            .boot(
                                    source.file().toString(),
                                    name,
                                    new LabOptions(IsolationMode.best(), false, Set.of()));
            if (booted.isEmpty()) {
                return 1;
            }
            lab = booted.get();
            platforms.out().println("Copying the backups into the lab");
            backup.copyTo(
                    site,
                    Files.createDirectories(lab.resolve(WORK).resolve("repository")),
                    lab.resolve(WORK).resolve("key"),
                    line -> platforms.out().println(Applier.INDENT + line));
        }
        int code =
                platforms.runOn(
                        lab, site.nodes().getFirst(), arguments(command, lab.resolve(WORK), file));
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

    private static List<String> arguments(Arguments command, Path work, Path file)
            throws IOException {
        Path used =
                Files.exists(file)
                        ? file
                        : Files.createDirectory(work.resolve("files")).resolve(file.getFileName());
        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                "rebuild",
                                used.toString(),
                                PlatformSpec.KEY,
                                work.resolve("key").toString(),
                                PlatformSpec.CONFIRM,
                                Rebuild.CONFIRMATION));
        if (command.has(PlatformSpec.TIME)) {
            arguments.addAll(List.of(PlatformSpec.TIME, command.value(PlatformSpec.TIME, "")));
        }
        if (command.has(PlatformSpec.FILES_LAST)) {
            arguments.add(PlatformSpec.FILES_LAST);
        }
        return arguments;
    }
}
