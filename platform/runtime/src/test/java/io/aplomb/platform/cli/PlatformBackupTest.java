package io.aplomb.platform.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.command.CommandTable;
import io.aplomb.host.rpc.Json;
import io.aplomb.platform.apply.Source;
import io.aplomb.storage.backup.Backup;
import io.aplomb.storage.backup.CatalogCodec;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.JobSettings;
import io.aplomb.storage.backup.Snapshot;
import io.aplomb.storage.restic.GuardedDirectory;
import io.aplomb.storage.restic.Repository;
import io.aplomb.storage.restic.Restic;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads a platform from a real repository, without a cluster. */
@SystemTest
class PlatformBackupTest {
    private static final String FILE =
            """
            name: portal
            machines: {n1: 192.0.2.11, n2: 192.0.2.12}
            entry: {address: 192.0.2.100}
            applications:
              web: {on: [n1, n2], files: ., command: ./server}
              api: {on: [n1, n2], files: ../api, command: ./server, path: /api, port: 8081}
            backups: {to: /backups}
            """;

    private static final String STATE =
            """
            {"configuration": "<cib><configuration/></cib>", "files": {}, "secrets": {"mail": "x"}}
            """;

    @TempDir private Path directory;

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    /** Makes the backup of the job "state", and returns the file with its key. */
    private Path backUp(Source source) throws Exception {
        Path bundle = directory.resolve("bundle");
        try (OutputStream out = Files.newOutputStream(bundle)) {
            source.writeBundle(out);
        }
        Source _ = Source.readBundle(bundle);
        Repository repository =
                new Repository(
                        "vault",
                        Files.createDirectory(directory.resolve("vault")).toString(),
                        "password",
                        "",
                        "");
        try (Restic restic = Restic.open(repository, directory, directory.resolve("cache"))) {
            restic.create();
            String files =
                    restic.storeWhole(
                                    GuardedDirectory.of(Path.of(bundle + ".d")),
                                    Map.of("kind", "supplement"))
                            .snapshot();
            Backup backup =
                    new Backup(
                            restic.storeText(STATE, Map.of()).snapshot(),
                            "n1",
                            1000,
                            2000,
                            1,
                            0,
                            0,
                            new Backup.Details(files, 0, "", "", "", 0),
                            false,
                            new Backup.Trial(3000, ""));
            Job job =
                    Job.create(
                                    new JobSettings(
                                            "state",
                                            "id",
                                            new io.aplomb.storage.backup.Source.Cluster(),
                                            "vault",
                                            Map.of(),
                                            0,
                                            false))
                            .withBackup(backup, List.of());
            restic.storeText(CatalogCodec.describe(job), Snapshot.descriptionTags(job));
        }
        return write("key", Json.write(repository));
    }

    private PlatformBackup open(Path key) throws Exception {
        return PlatformBackup.open(
                CommandTable.get("rebuild").parse(List.of("--key", key.toString())),
                "test-" + directory.getFileName(),
                new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8));
    }

    @Test
    void copyOfARepository_hasTheSameReleases_whichReplaceNoFileOnDisk() throws Exception {
        RequiredTool.path("restic");
        Files.setPosixFilePermissions(
                write("old/site/server", "old"), PosixFilePermissions.fromString("rwx------"));
        Files.createSymbolicLink(directory.resolve("old/site/link"), Path.of("server"));
        write("old/site/notes", "old");
        write("old/api/server", "api");
        write("old/site/config/passwords", "secret");
        Path outside =
                Files.setPosixFilePermissions(
                        write("outside", ""), PosixFilePermissions.fromString("rw-r--r--"));
        Files.createSymbolicLink(directory.resolve("old/site/absolute"), outside);
        Source original = Source.read(write("old/site/platform.yaml", FILE).toString());
        try (PlatformBackup backup = open(backUp(original))) {
            backup.copyTo(
                    original.contents().main(),
                    false,
                    Files.createDirectory(directory.resolve("copy")),
                    directory.resolve("copy.key"),
                    _ -> {});
        }

        Path file = write("new/notes", "mine").resolveSibling("platform.yaml");
        try (PlatformBackup backup = open(directory.resolve("copy.key"))) {
            assertThat(backup.writeTo(file)).containsExactly("../api");

            Source restored = backup.source(file.toString());
            assertThat(restored.compile(restored.contents().main()).artifacts())
                    .isEqualTo(original.compile(original.contents().main()).artifacts());
            assertThat(backup.rebuild(restored.contents().main(), false).secrets())
                    .containsExactly("mail");
        }
        assertThat(file).hasContent(FILE);
        assertThat(file.resolveSibling("link")).isSymbolicLink().isExecutable().hasContent("old");
        assertThat(file.resolveSibling("notes")).hasContent("mine");
        assertThat(mode(file)).isEqualTo("rw-------");
        assertThat(mode(file.resolveSibling("server"))).isEqualTo("rwx------");
        assertThat(mode(file.resolveSibling("config/passwords"))).isEqualTo("rw-------");
        assertThat(mode(file.resolveSibling("absolute")))
                .as("the target of a link")
                .isEqualTo("rw-r--r--");
    }

    @Test
    void fileThatPlanNowRefuses_isRebuilt() throws Exception {
        RequiredTool.path("restic");
        write("old/api/server", "api");
        String text = FILE.replace("./server}", "'./server {secret:mail}'}");
        Source original = Source.open(write("old/site/platform.yaml", text).toString());
        Path file = Files.createDirectory(directory.resolve("new")).resolve("platform.yaml");

        try (PlatformBackup backup = open(backUp(original))) {
            assertThat(backup.writeTo(file)).containsExactly("../api");
            Source restored = backup.source(file.toString());

            assertThat(restored.compile(restored.contents().main()).commands().toString())
                    .contains("./server {secret:mail}");
        }
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
