package io.aplomb.storage.backup.cli;

import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.ResourceSetup;
import io.aplomb.host.rpc.Json;
import io.aplomb.storage.backup.Attempts;
import io.aplomb.storage.backup.Catalog;
import io.aplomb.storage.backup.CatalogCodec;
import io.aplomb.storage.backup.Destination;
import io.aplomb.storage.backup.DestinationSpec;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.Location;
import io.aplomb.storage.backup.Snapshot;
import io.aplomb.storage.restic.Repository;
import io.aplomb.storage.restic.Restic;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** The subcommands that create, export, import and remove a destination. */
final class DestinationCommands {

    private DestinationCommands() {}

    static int create(BackupCall call) throws CommandFailure, IOException, InterruptedException {
        String name = call.operand(0);
        Optional<String> hostsFile = call.arguments().value("--known-hosts");
        String trusted =
                hostsFile.isPresent()
                        ? new String(
                                call.tool().caller().readFile(hostsFile.get()),
                                StandardCharsets.UTF_8)
                        : "";
        Destination.Access access =
                new Destination.Access(
                        call.operand(1),
                        call.arguments().value("--credentials").orElse(""),
                        trusted);
        call.accept(
                new LocalBackupAdmin(call).ensureDestination(new DestinationSpec(name, access)));
        return call.finish("destination %s is ready".formatted(name));
    }

    static Destination attached(String name, Destination.Access access) {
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

    static Location location(String text) throws CommandFailure {
        return Location.parse(text)
                .orElseThrow(
                        () ->
                                CommandFailure.because(
                                        "a location is /DIRECTORY, sftp:USER@HOST[:PORT]:/DIRECTORY, s3:https://HOST/BUCKET[/PREFIX] or rest:https://HOST[/PATH]"));
    }

    static int exportKey(BackupCall call) throws CommandFailure, IOException, InterruptedException {
        Destination destination = call.destination(call.operand(0));
        call.tool().print(Json.write(Repository.of(destination, call.local().secrets())) + "\n");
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
        try (Restic restic = call.local().open(repository)) {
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
            key = Json.read(text, Repository.class);
        } catch (IOException _) {
            throw CommandFailure.because(
                    call.operand(0) + " is not the output of aplomb backup export-key");
        }
        String location = call.arguments().value("--location").orElse(key.location());
        location(location);
        return new Repository(
                key.name(),
                location,
                key.password(),
                key.credentials(),
                location.equals(key.location()) ? key.knownHosts() : "");
    }

    private static void addSecret(BackupCall call, String name, String value)
            throws CommandFailure, IOException, InterruptedException {
        if (!call.local().node().state().secrets().containsKey(name)) {
            call.local().storeSecret(name, value);
        } else if (!call.local().secrets().value(name).equals(value)) {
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
