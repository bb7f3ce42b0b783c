package io.aplomb.platform.cli;

import io.aplomb.base.BundledText;
import io.aplomb.base.command.Arguments;
import io.aplomb.databases.client.DatabaseAccess;
import io.aplomb.databases.client.DatabaseImport;
import io.aplomb.databases.client.ImportSource;
import io.aplomb.databases.client.Login;
import io.aplomb.databases.client.SqlClient;
import io.aplomb.databases.client.TransferMeter;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.host.process.PipedProgram;
import io.aplomb.platform.apply.Applier;
import io.aplomb.platform.apply.DaemonCluster;
import io.aplomb.platform.apply.Rollout;
import io.aplomb.platform.apply.RunLock;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.SharedFiles;
import io.aplomb.platform.rehearsal.Staging;
import io.aplomb.storage.restic.ScratchDirectory;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * The two parts of {@code aplomb apply --refresh} that run on a node. One makes an archive of the
 * masked data in a lab, and the other loads it on the staging platform. The archive is a ZIP file
 * with an SQL dump of each database, and a tar archive of each shared directory. A dump has none of
 * the rows that the masking has replaced, whereas the server's files and logs do.
 */
record StagingData(DaemonCluster cluster, Platform site, PrintStream out) {
    /** The confirmation that accepts secrets in the archive. */
    private static final String SECRETS = "secrets";

    private static final String PACK = "exec tar -C \"$1\" --exclude './.aplomb-*' -cf - .";

    private static final String UNPACK = BundledText.script(StagingData.class, "replace-files.sh");

    /** Restores the backups on the empty machines of a lab, masks the data, and writes it. */
    void export(Arguments command, Source source, Path archive)
            throws IOException, InterruptedException {
        Applier.Options options = new Applier.Options(_ -> true, List.of(), false, true);
        Map<String, String> secrets;
        try (PlatformBackup backup = PlatformBackup.open(command, "refresh", out)) {
            secrets = backup.secrets();
            new Applier(
                            cluster,
                            source,
                            PlatformCommands.compile(source, site),
                            options,
                            out::println)
                    .restoreMasked(backup.rebuild(site, true));
        }
        List<String> findings = write(archive, secrets);
        String warning =
                "the masked data still has secrets of production: " + String.join("; ", findings);
        if (!findings.isEmpty()
                && !PlatformCommands.isConfirmed(
                        command.list(PlatformSpec.CONFIRM), SECRETS, "Warning: " + warning + ".")) {
            throw new IOException(
                    "%s\n  remove them with 'mask', or add: --confirm %s"
                            .formatted(warning, SECRETS));
        }
    }

    /** Writes the archive, and returns which of some secrets each of its entries has. */
    private List<String> write(Path archive, Map<String, String> secrets)
            throws IOException, InterruptedException {
        Map<String, SecretSearch> searches = new LinkedHashMap<>();
        try (ZipOutputStream zip =
                new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(archive)))) {
            zip.setLevel(Deflater.BEST_SPEED);
            for (String database : site.databases()) {
                out.println("Dumping the database " + database);
                zip.putNextEntry(new ZipEntry(database + ".sql"));
                SecretSearch search = new SecretSearch(zip, secrets);
                searches.put("the database " + database, search);
                try (TransferMeter meter = meter(0)) {
                    SqlClient.of(login(database)).dumpTo(meter.counting(search));
                }
            }
            for (Map.Entry<String, SharedDirectory> each : directories().entrySet()) {
                out.println("Packing " + each.getValue().path());
                zip.putNextEntry(new ZipEntry(each.getKey()));
                SecretSearch search = new SecretSearch(zip, secrets);
                searches.put(each.getValue().path(), search);
                try (TransferMeter meter = meter(0)) {
                    each.getValue()
                            .run(
                                    PACK,
                                    tar -> tar.getInputStream().transferTo(meter.counting(search)));
                }
            }
        }
        return searches.entrySet().stream()
                .filter(each -> !each.getValue().found().isEmpty())
                .map(each -> String.join(", ", each.getValue().found()) + " in " + each.getKey())
                .toList();
    }

    /** Replaces the platform's data, and restarts the applications, which may have cached some. */
    void load(Path archive, List<String> confirmed) throws IOException, InterruptedException {
        try (RunLock _ = cluster.lock("apply --refresh");
                ZipFile zip = new ZipFile(archive.toFile())) {
            for (String database : site.databases()) {
                loadDatabase(zip, database, confirmed);
            }
            for (Map.Entry<String, SharedDirectory> each : directories().entrySet()) {
                out.println("Replacing the files in " + each.getValue().path());
                ZipEntry entry = entry(zip, each.getKey());
                try (InputStream in = zip.getInputStream(entry);
                        TransferMeter meter = meter(entry.getSize())) {
                    each.getValue()
                            .run(
                                    UNPACK,
                                    tar -> {
                                        try (OutputStream input = tar.getOutputStream()) {
                                            in.transferTo(meter.counting(input));
                                        }
                                    });
                }
            }
            for (Application application : site.applications()) {
                new Rollout(cluster, application.name(), out::println).restart();
            }
        }
    }

    private void loadDatabase(ZipFile zip, String database, List<String> confirmed)
            throws IOException, InterruptedException {
        ZipEntry entry = entry(zip, database + ".sql");
        try (ScratchDirectory scratch =
                        ScratchDirectory.create(Path.of("/var/tmp"), "aplomb-refresh");
                InputStream in = zip.getInputStream(entry)) {
            ScratchDirectory.requireSpace(scratch.path(), entry.getSize());
            Path dump = scratch.path().resolve(entry.getName());
            Files.copy(in, dump);
            DatabaseImport run =
                    new DatabaseImport(cluster.databaseAccess(), login(database), out::println);
            Runtime.getRuntime().addShutdownHook(new Thread(run::cleanUp));
            run.run(
                    new ImportSource.DumpPath(dump),
                    (name, text) ->
                            name.equals(database)
                                    || PlatformCommands.isConfirmed(confirmed, name, text));
        } catch (CommandFailure failed) {
            throw new IOException(failed.reason(), failed);
        }
    }

    private static ZipEntry entry(ZipFile zip, String name) throws IOException {
        ZipEntry entry = zip.getEntry(name);
        if (entry == null) {
            throw new IOException("the file has changed during the command; repeat the command");
        }
        return entry;
    }

    private Login login(String database) throws IOException, InterruptedException {
        try {
            return cluster.databaseAccess().login(Database.SET, database, DatabaseAccess.Use.WRITE);
        } catch (CommandFailure failed) {
            throw new IOException(failed.reason(), failed);
        }
    }

    private TransferMeter meter(long totalBytes) {
        return new TransferMeter(totalBytes, text -> out.println(Applier.INDENT + text));
    }

    /** Returns the applications' directories that are copied, by their names in the archive. */
    private Map<String, SharedDirectory> directories() {
        Map<String, SharedDirectory> all = new LinkedHashMap<>();
        for (SharedFiles files :
                site.files().filter(_ -> Staging.copiesFiles(site)).stream().toList()) {
            for (Application application : site.applications()) {
                all.put(
                        (files.owner().isPresent() ? "files" : "files-" + application.name())
                                + ".tar",
                        new SharedDirectory(
                                files.directory(application),
                                files.owner().orElse(application.account().name())));
            }
        }
        return all;
    }

    /** A directory in the shared files, in which only its owner works. */
    private record SharedDirectory(String path, String owner) {
        void run(String script, PipedProgram.Transfer transfer)
                throws IOException, InterruptedException {
            List<String> command = new ArrayList<>(List.of("setsid", "--wait"));
            command.addAll(SystemAccount.named(owner).commandPrefix());
            command.addAll(List.of("/bin/sh", "-c", script, "sh", path));
            PipedProgram.run("tar in " + path, command, transfer);
        }
    }
}
