package io.aplomb.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WritersTest {
    private final List<Snapshot> all = new ArrayList<>();

    private void write(String owner, String job, int... minutes) {
        for (int minute : minutes) {
            all.add(
                    new Snapshot(
                            "%s %s %d".formatted(owner, job, minute),
                            minute * 60_000L,
                            Map.of(Snapshot.OWNER, owner, Snapshot.JOB, job),
                            List.of()));
        }
    }

    private List<String> superseded() {
        return Writers.superseded(all).stream().map(Snapshot::id).sorted().toList();
    }

    @Test
    void siteThatWasGivenUp_isIgnored_evenIfItHasTheNewestSnapshot() {
        write("main", "database", 1, 50, 105);
        write("main", "state", 1, 60);
        write("recovery", "database", 40, 100);
        write("recovery", "state", 41);

        assertThat(superseded())
                .containsExactly("main database 105", "main database 50", "main state 60");
    }

    @Test
    void laterClusterThatHasStopped_isIgnored() {
        write("production", "database", 1, 50, 100);
        write("trial", "database", 40, 41);

        assertThat(superseded()).containsExactly("trial database 40", "trial database 41");
    }

    @Test
    void successorsAndClustersWithOtherJobs_loseNothing() {
        write("first", "database", 1, 2);
        write("second", "database", 3, 4);
        write("neighbor", "files", 0, 5);
        write("", "database", 6);

        assertThat(superseded()).isEmpty();
    }
}
