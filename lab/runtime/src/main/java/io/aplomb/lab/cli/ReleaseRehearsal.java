package io.aplomb.lab.cli;

import io.aplomb.api.platform.ServiceOverview;
import io.aplomb.base.command.Arguments;
import io.aplomb.host.file.FileTrees;
import io.aplomb.host.rpc.Json;
import io.aplomb.host.time.SystemClock;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.cli.Invocation;
import io.aplomb.platform.cli.PlatformBackup;
import io.aplomb.platform.cli.PlatformSpec;
import io.aplomb.platform.cli.Production;
import io.aplomb.platform.cli.RehearsalCommand;
import io.aplomb.platform.model.LabPart;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.rehearsal.Measurements;
import io.aplomb.platform.rehearsal.RehearsalReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The command {@code aplomb apply --rehearse}. This process reads the backups, and rebuilds the
 * platform in a lab. A node of the lab then applies the file, and measures the effects.
 */
record ReleaseRehearsal(LabPlatforms platforms, LabDirectories labs) {
    private static final String LAB = "rehearsal";
    private static final String DATA = "data";

    /** Runs the command, and returns its exit code. */
    int run(Invocation typed) throws IOException, InterruptedException {
        Source source = Source.read(typed.file());
        Platform next = source.contents().main();
        RehearsalCommand rehearsal = RehearsalCommand.of(PlatformSpec.parse(typed), next);
        try (TemporaryLab lab = TemporaryLab.reserve(platforms, LAB)) {
            Optional<Path> productionLab = productionLab(typed, next);
            Arguments command = PlatformSpec.parse(withRepository(typed, productionLab));
            Set<LabPart> parts = PlatformSpec.keptParts(command, DATA);
            RehearsalReport.Restore restore;
            Production production;
            String node;
            try (PlatformBackup backup = lab.openBackup(command)) {
                Platform former = backup.source().contents().main();
                Path topology = topology(backup.source(), source);
                production = production(command, former, productionLab);
                Map<String, List<String>> logged =
                        rehearsal.named().isEmpty() ? production.frequentPages() : Map.of();
                if (!command.has(PlatformSpec.TIME)) {
                    production.compareWith(backup.source());
                }
                lab.create(topology, parts);
                restore =
                        restore(lab, backup, command, Source.describe(topology.toString()).main());
                node = node(former, next);
                rehearsal.request(lab.directory(), logged);
            }
            if (!restore.kept()) {
                production.record(
                        new ServiceOverview.LastRebuild(
                                System.currentTimeMillis(),
                                restore.durationMs(),
                                restore.sizeBytes(),
                                true));
            }
            Measurements measured = measure(lab, node, typed);
            lab.remove();
            return rehearsal.show(
                    RehearsalReport.of(
                            next.name(),
                            restore,
                            measured,
                            rehearsal.lockLimit().toMillis(),
                            production.warnings()),
                    platforms.out());
        }
    }

    /** Returns the lab that stands for production, if the command names one. */
    private Optional<Path> productionLab(Invocation typed, Platform site) throws IOException {
        if (typed.lab().isEmpty()) {
            return Optional.empty();
        }
        String name =
                typed.lab().get().isEmpty() && labs.isUp(site.name())
                        ? site.name()
                        : typed.lab().get();
        return Optional.of(labs.directory(LabCommand.selectLab(labs, name)));
    }

    /** The key of a lab names a path that only its machines have. */
    private static Invocation withRepository(Invocation typed, Optional<Path> lab) {
        return lab.isEmpty() || typed.has(PlatformSpec.FROM)
                ? typed
                : typed.with(PlatformSpec.FROM + "=" + PlatformTopology.repository(lab.get()));
    }

    private Production production(Arguments command, Platform site, Optional<Path> lab)
            throws InterruptedException {
        if (command.has(PlatformSpec.OFFLINE)) {
            return Production.offline(site);
        }
        platforms.out().println("Contacting " + site.name());
        return Production.connect(
                site,
                lab.isPresent()
                        ? node -> LabPlatforms.runningNode(lab.get(), node)
                        : Production.ssh(site, platforms.environment()),
                platforms.err()::println);
    }

    /** Returns the file whose machines the lab gets. It cannot add any later. */
    private static Path topology(Source former, Source next) throws IOException {
        Platform before = former.contents().main();
        Platform after = next.contents().main();
        if (!before.name().equals(after.name())) {
            throw new IOException(
                    "these are the backups of %s, but the file describes %s; use the key of that platform"
                            .formatted(before.name(), after.name()));
        } else if (before.machines().entrySet().containsAll(after.machines().entrySet())) {
            return former.file();
        } else if (after.machines().entrySet().containsAll(before.machines().entrySet())) {
            return next.file();
        }
        throw new IOException(
                "the file both adds and removes machines, which one lab cannot do; rehearse one after the other");
    }

    /** Returns a node of both platforms. */
    private static String node(Platform former, Platform next) {
        return former.nodes().stream()
                .filter(next.nodes()::contains)
                .findFirst()
                .orElse(former.nodes().getFirst());
    }

    /**
     * Gives the lab's machines the platform of the backup, and boots them.
     *
     * @param site the platform that has all the machines
     */
    private RehearsalReport.Restore restore(
            TemporaryLab lab, PlatformBackup backup, Arguments command, Platform site)
            throws IOException, InterruptedException {
        Platform former = backup.source().contents().main();
        Set<String> machines = site.machines().keySet();
        boolean keep = command.list(PlatformSpec.KEEP).contains(DATA);
        KeptDisks kept =
                new KeptDisks(
                        lab,
                        machines,
                        Json.write(
                                List.of(
                                        backup.snapshots(former),
                                        site.machines().toString(),
                                        command.list(PlatformSpec.KEEP).stream().sorted().toList(),
                                        command.value(PlatformSpec.TIME, ""),
                                        LabCommand.launcher().toString())));
        Optional<RehearsalReport.Restore> earlier = keep ? kept.find() : Optional.empty();
        if (earlier.isPresent()) {
            platforms.out().println("Copying the data that is kept in " + kept.directory());
            kept.load();
            lab.start(machines);
            return earlier.get();
        }
        kept.remove();
        long startMs = SystemClock.nowMs();
        lab.start(machines);
        RebuildRehearsal rebuild = new RebuildRehearsal(platforms, labs);
        rebuild.copy(backup, former, false, lab.directory());
        if (rebuild.rebuild(lab.directory(), former, command, Optional.empty()) != 0) {
            throw new IOException(
                    "the platform cannot be rebuilt from its backups, so nothing was rehearsed");
        }
        RehearsalReport.Restore restore =
                new RehearsalReport.Restore(
                        backup.dataAsOfMs(former),
                        backup.sizeBytes(former),
                        SystemClock.nowMs() - startMs,
                        false);
        FileTrees.delete(lab.work().resolve(RebuildRehearsal.REPOSITORY));
        if (keep) {
            platforms.out().println("Keeping the restored data and secrets in " + kept.directory());
            lab.cutPower(machines);
            kept.save(restore);
            lab.start(machines);
        }
        return restore;
    }

    private Measurements measure(TemporaryLab lab, String node, Invocation typed)
            throws IOException {
        List<String> arguments =
                List.of(
                        "apply",
                        typed.file(),
                        PlatformSpec.REHEARSE,
                        PlatformSpec.LAB_DIRECTORY + "=" + lab.directory());
        if (platforms.runOn(lab.directory(), node, arguments) != 0) {
            throw new IOException("the rehearsal has not ended");
        }
        return RehearsalCommand.result(lab.directory());
    }
}
