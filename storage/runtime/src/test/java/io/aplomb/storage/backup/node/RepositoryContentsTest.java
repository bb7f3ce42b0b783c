package io.aplomb.storage.backup.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.host.process.SystemPrograms;
import io.aplomb.storage.backup.Attempts;
import io.aplomb.storage.backup.Backup;
import io.aplomb.storage.backup.CatalogCodec;
import io.aplomb.storage.backup.Destination;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.JobSettings;
import io.aplomb.storage.backup.RestorePoint;
import io.aplomb.storage.backup.Snapshot;
import io.aplomb.storage.backup.Source;
import io.aplomb.storage.restic.Repository;
import io.aplomb.storage.restic.Restic;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads a real repository from which nothing is ever removed. */
@SystemTest
class RepositoryContentsTest {
    /** The commands of docs/reference/backup.md, "After a break-in". */
    private static final String COPY_BEFORE =
            """
            cd "$0"
            cp -al vault before
            find before -type f -newermt "$1" -delete
            """;

    private static final Destination VAULT =
            new Destination(
                    "vault",
                    new Destination.Access("/vault", "", ""),
                    "me",
                    0,
                    true,
                    false,
                    Attempts.NONE,
                    false);

    private static final Job JOB =
            Job.create(
                    new JobSettings(
                            "main",
                            "id",
                            new Source.Database("main"),
                            "vault",
                            Map.of(),
                            0,
                            false));

    @TempDir private Path directory;
    private Restic restic;

    private Restic open(String name) throws Exception {
        return Restic.open(
                new Repository("vault", directory.resolve(name).toString(), "key", "", ""),
                directory,
                directory.resolve(name + "-cache"));
    }

    @BeforeEach
    void createRepository() throws Exception {
        RequiredTool.path("restic");
        Files.createDirectory(directory.resolve("vault"));
        restic = open("vault");
        restic.create();
    }

    @AfterEach
    void close() {
        restic.close();
    }

    /** Stores a verified backup, and a description that lists no other. */
    private Backup backUp(String version) throws Exception {
        List<String> definition = List.of("--major-version=" + version);
        String snapshot =
                restic.storeText(version, Snapshot.baseTags(JOB, VAULT, definition)).snapshot();
        long nowMs = System.currentTimeMillis();
        Backup backup =
                new Backup(
                        snapshot,
                        "n1",
                        nowMs,
                        nowMs,
                        1,
                        0,
                        0,
                        Backup.Details.NONE,
                        false,
                        new Backup.Trial(nowMs, ""));
        describe(JOB.withBackup(backup, definition));
        return backup;
    }

    private void describe(Job job) throws Exception {
        restic.storeText(CatalogCodec.describe(job), Snapshot.descriptionTags(job));
    }

    private static RestorePoint point(Restic repository, OptionalLong targetMs) throws Exception {
        return RepositoryContents.read(repository, "vault", targetMs)
                .point("main", targetMs)
                .orElseThrow();
    }

    @Test
    void backupsThatTheNewestDescriptionOmits_areFound_eachWithItsVersion() throws Exception {
        Backup expired = backUp("15");
        Backup latest = backUp("18");
        describe(JOB);

        RestorePoint earlier = point(restic, OptionalLong.of(expired.finishedAtMs()));

        assertThat(earlier.backup()).isEqualTo(expired);
        assertThat(earlier.job().definition()).containsExactly("--major-version=15");
        assertThat(point(restic, OptionalLong.empty()).backup()).isEqualTo(latest);
    }

    @Test
    void copyOfTheFilesBeforeABreakIn_hasNoForgedBackup() throws Exception {
        Backup genuine = backUp("15");
        Instant breakIn = Instant.now();
        Backup forged = backUp("99");
        assertThat(point(restic, OptionalLong.empty()).backup()).isEqualTo(forged);

        SystemPrograms.run("sh", "-ec", COPY_BEFORE, directory.toString(), breakIn.toString());

        try (Restic before = open("before")) {
            assertThat(point(before, OptionalLong.empty()).backup()).isEqualTo(genuine);
            assertThat(before.readText(genuine.snapshot())).isEqualTo("15");
        }
    }
}
