package io.aplomb.storage.backup;

import com.google.protobuf.ByteString;
import io.aplomb.testkit.RecordedBytes;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Pins the stored format. The samples have every constant, so a new one needs a new format. */
final class CatalogCodecTest {

    @Test
    void samples_keepTheirBytes() throws IOException {
        RecordedBytes.assertMessagesPinned(
                "storage/core/src/test/resources/io/aplomb/storage/backup/catalog-2.hex",
                samples(),
                each -> CatalogCodec.encode(each).toByteArray(),
                bytes -> CatalogCodec.decode(ByteString.copyFrom(bytes)));
    }

    @Test
    void descriptions_keepTheirBytes() throws IOException {
        RecordedBytes.assertMessagesPinned(
                "storage/core/src/test/resources/io/aplomb/storage/backup/job.hex",
                samples().getFirst().jobs(),
                job -> Base64.getDecoder().decode(CatalogCodec.describe(job)),
                bytes ->
                        CatalogCodec.parseDescription(Base64.getEncoder().encodeToString(bytes))
                                .orElseThrow());
    }

    private static List<Catalog> samples() {
        Destination destination =
                new Destination(
                        "far",
                        new Destination.Access("sftp:host:/r", "secret", "hosts"),
                        "owner",
                        11,
                        true,
                        true,
                        new Attempts(12, 13, "full"),
                        true);
        List<Job> jobs =
                Stream.of(
                                new Source.Database("db"),
                                new Source.SharedVolume("files"),
                                new Source.Directory(List.of("a", "b"), "/srv"),
                                new Source.Cluster())
                        .map(CatalogCodecTest::job)
                        .toList();
        List<Run> runs =
                Stream.of(Run.Kind.values())
                        .map(kind -> new Run(kind.name(), kind, "far", "job", "a", 21))
                        .toList();
        return List.of(new Catalog(List.of(destination), jobs, runs));
    }

    private static Job job(Source source) {
        Backup backup =
                new Backup(
                        "snapshot",
                        "a",
                        41,
                        42,
                        43,
                        44,
                        45,
                        new Backup.Details("supplement", 46, "0/1", "", "", 0),
                        true,
                        new Backup.Trial(47, "damaged"));
        return new Job(
                new JobSettings(
                        source.label(), "id", source, "far", Map.of("at", "02:00"), 31, true),
                List.of("definition"),
                List.of(backup),
                new Attempts(32, 33, "late"),
                new Archive(34, 35, "0/2", 36, new Attempts(37, 38, "gap")),
                new Job.Alerts(true, true, 39, 0));
    }
}
