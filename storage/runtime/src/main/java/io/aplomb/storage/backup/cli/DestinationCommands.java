package io.aplomb.storage.backup.cli;

import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.ResourceSetup;
import io.aplomb.host.control.PlatformJson;
import io.aplomb.storage.backup.Attempts;
import io.aplomb.storage.backup.Catalog;
import io.aplomb.storage.backup.CatalogCodec;
import io.aplomb.storage.backup.Destination;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.Location;
import io.aplomb.storage.backup.Snapshot;
import io.aplomb.storage.restic.GuardedDirectory;
import io.aplomb.storage.restic.Repository;
import io.aplomb.storage.restic.Restic;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** The subcommands that create, export, import and remove a destination. */
final class DestinationCommands {
    private static final int PASSWORD_BYTES = 32;

    private DestinationCommands() {}

    static int create(BackupCall call) throws CommandFailure, IOException, InterruptedException {
        String name = call.operand(0);
        requireUnused(call, name);
        String secret = call.arguments().value("--credentials").orElse("");
        if (location(call.operand(1)) instanceof Location.Mounted != secret.isEmpty()) {
            throw CommandFailure.because(
                    "--credentials is required for SFTP and S3, and does not apply to a directory");
        }
        Optional<String> hostsFile = call.arguments().value("--known-hosts");
        String trusted =
                hostsFile.isPresent()
                        ? new String(
                                call.tool().caller().readFile(hostsFile.get()),
                                StandardCharsets.UTF_8)
                        : "";
        Repository repository =
                new Repository(
                        name,
                        call.operand(1),
                        password(call, name),
                        secret.isEmpty() ? "" : call.site().secrets().value(secret),
                        trusted);
        if (location(call.operand(1)) instanceof Location.Mounted(String path)) {
            GuardedDirectory.of(Path.of(path)).create();
        }
        String knownHosts;
        try (Restic restic = call.site().open(repository)) {
            restic.create();
            knownHosts = restic.knownHosts();
        }
        if (trusted.isEmpty() && !knownHosts.isEmpty()) {
            call.progress(
                    "This key of the server is trusted from now on: "
                            + knownHosts.lines().findFirst().orElseThrow());
        }
        Destination destination =
                attached(name, new Destination.Access(call.operand(1), secret, knownHosts));
        requireReachable(call, destination);
        call.commit(catalog -> catalog.add(destination));
        call.progress(
                "Without its key, no backup can be read. Keep a copy outside the cluster: aplomb backup export-key "
                        + name);
        return call.finish("destination %s is ready".formatted(name));
    }

    /** A key is never replaced, because an earlier repository may depend on it. */
    private static String password(BackupCall call, String name)
            throws IOException, InterruptedException {
        String secret = Destination.keySecret(name);
        if (!call.site().node().state().secrets().containsKey(secret)) {
            byte[] bytes = new byte[PASSWORD_BYTES];
            new SecureRandom().nextBytes(bytes);
            call.site().storeSecret(secret, HexFormat.of().formatHex(bytes));
        }
        return call.site().secrets().value(secret);
    }

    private static Destination attached(String name, Destination.Access access) {
        return new Destination(
                name,
                access,
                UUID.randomUUID().toString(),
                System.currentTimeMillis(),
                false,
                false,
                Attempts.NONE,
                false);
    }

    private static void requireUnused(BackupCall call, String name) throws CommandFailure {
        ResourceSetup.requireValidName(name);
        if (call.catalog().destination(name).isPresent()) {
            throw CommandFailure.because("the destination '%s' exists".formatted(name));
        }
    }

    private static Location location(String text) throws CommandFailure {
        return Location.parse(text)
                .orElseThrow(
                        () ->
                                CommandFailure.because(
                                        "a location is /DIRECTORY, sftp:USER@HOST[:PORT]:/DIRECTORY or s3:https://HOST/BUCKET[/PREFIX]"));
    }

    /**
     * Any node may have to continue a schedule, and a directory on one node's disk is lost with it.
     */
    private static void requireReachable(BackupCall call, Destination destination)
            throws CommandFailure, IOException {
        Map<String, String> tasks = new LinkedHashMap<>();
        for (String node : call.site().workers()) {
            if (!node.equals(call.site().node().self())) {
                tasks.put(node, call.site().peers().probe(node, destination));
            }
        }
        for (Map.Entry<String, String> each : tasks.entrySet()) {
            try {
                String _ = call.await(each.getKey(), each.getValue());
            } catch (CommandFailure failed) {
                List<String> lines = new ArrayList<>(failed.lines());
                lines.add(
                        "  every node must reach the repository; remove the empty one in %s before you try again"
                                .formatted(destination.access().location()));
                throw new CommandFailure(failed.code(), lines);
            }
        }
    }

    static int exportKey(BackupCall call) throws CommandFailure, IOException, InterruptedException {
        Destination destination = call.destination(call.operand(0));
        call.tool()
                .print(
                        PlatformJson.write(Repository.of(destination, call.site().secrets()))
                                + "\n");
        call.commit(
                catalog ->
                        catalog.withDestination(destination.name(), Destination::withKeyExported));
        return 0;
    }

    static int importKey(BackupCall call) throws CommandFailure, IOException, InterruptedException {
        Repository repository = readKey(call);
        String name = repository.name();
        requireUnused(call, name);
        List<Job> jobs;
        String knownHosts;
        try (Restic restic = call.site().open(repository)) {
            jobs = describedJobs(restic, name);
            knownHosts = restic.knownHosts();
        }
        for (Job job : jobs) {
            if (call.catalog().job(job.name()).isPresent()) {
                throw CommandFailure.because(
                        "this cluster already has a job '%s'".formatted(job.name()));
            }
        }
        String credentials =
                repository.credentials().isEmpty() ? "" : "backup-%s-credentials".formatted(name);
        addSecret(call, Destination.keySecret(name), repository.password());
        if (!credentials.isEmpty()) {
            addSecret(call, credentials, repository.credentials());
        }
        Destination destination =
                attached(
                                name,
                                new Destination.Access(
                                        repository.location(), credentials, knownHosts))
                        .withKeyExported();
        call.commit(
                catalog -> {
                    Catalog result = catalog.add(destination);
                    for (Job job : jobs) {
                        result = result.add(job);
                    }
                    return result;
                });
        return ReportCommands.print(call, call.catalog().jobsOf(name));
    }

    private static Repository readKey(BackupCall call) throws CommandFailure, IOException {
        String text =
                new String(call.tool().caller().readFile(call.operand(0)), StandardCharsets.UTF_8);
        Repository key;
        try {
            key = PlatformJson.read(text, Repository.class);
        } catch (IOException _) {
            throw CommandFailure.because(
                    call.operand(0) + " is not the output of aplomb backup export-key");
        }
        String location = call.arguments().value("--location").orElse(key.location());
        Location _ = location(location);
        return new Repository(
                key.name(),
                location,
                key.password(),
                key.credentials(),
                location.equals(key.location()) ? key.knownHosts() : "");
    }

    private static void addSecret(BackupCall call, String name, String value)
            throws CommandFailure, IOException, InterruptedException {
        if (!call.site().node().state().secrets().containsKey(name)) {
            call.site().storeSecret(name, value);
        } else if (!call.site().secrets().value(name).equals(value)) {
            throw CommandFailure.because("the secret %s exists with another value".formatted(name));
        }
    }

    /**
     * Returns the newest description of each job. An earlier job of the same name gets a suffix.
     */
    private static List<Job> describedJobs(Restic restic, String destination)
            throws IOException, InterruptedException {
        Map<String, Job> byId = new LinkedHashMap<>();
        Set<String> names = new HashSet<>();
        for (Snapshot each : Snapshot.descriptions(restic.snapshots())) {
            if (!byId.containsKey(each.tag(Snapshot.JOB))) {
                CatalogCodec.parseDescription(restic.readText(each.id()))
                        .map(
                                job ->
                                        job.imported(
                                                names.add(job.name())
                                                        ? job.name()
                                                        : job.name() + "-" + byId.size(),
                                                destination))
                        .ifPresent(job -> byId.put(each.tag(Snapshot.JOB), job));
            }
        }
        return List.copyOf(byId.values());
    }

    static int remove(BackupCall call) throws CommandFailure, IOException, InterruptedException {
        String name = call.destination(call.operand(0)).name();
        call.commit(catalog -> catalog.withoutDestination(name));
        if (call.catalog().destination(name).isPresent()) {
            throw CommandFailure.because(
                    "remove its jobs first: "
                            + call.catalog().jobsOf(name).stream()
                                    .map(Job::name)
                                    .collect(Collectors.joining(", ")));
        }
        return call.finish(
                "the repository and the secret %s remain".formatted(Destination.keySecret(name)));
    }
}
