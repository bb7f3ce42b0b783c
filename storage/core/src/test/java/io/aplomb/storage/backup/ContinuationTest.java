package io.aplomb.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the continuation of another site's jobs. */
class ContinuationTest {
    private static JobSettings settings(String name, String id, Source source, boolean imported) {
        return new JobSettings(
                name, id, source, "vault", Map.of("keep", imported ? "3" : "5"), 1, imported);
    }

    @Test
    void importedJobs_keepTheirIdentifiers_andGetThisSitesSettings() {
        Source directory = new Source.Directory(List.of("r1"), "/srv/documents");
        Catalog imported =
                Catalog.EMPTY
                        .add(
                                new Destination(
                                        "vault",
                                        new Destination.Access("/mnt", "", ""),
                                        "owner",
                                        1,
                                        true,
                                        false,
                                        Attempts.NONE,
                                        false))
                        .add(
                                Job.create(
                                        settings(
                                                "files",
                                                "theirs",
                                                new Source.SharedVolume("files"),
                                                true)))
                        .add(Job.create(settings("former", "old", new Source.Cluster(), true)));
        List<JobSettings> wanted =
                List.of(
                        settings("files", "unused", directory, false),
                        settings("state", "new", new Source.Cluster(), false));

        Catalog continued = imported.continued("vault", wanted);

        assertThat(continued.jobs())
                .map(Job::settings)
                .containsExactly(settings("files", "theirs", directory, false), wanted.getLast());
        assertThat(continued.continued("vault", wanted)).isEqualTo(continued);
    }
}
