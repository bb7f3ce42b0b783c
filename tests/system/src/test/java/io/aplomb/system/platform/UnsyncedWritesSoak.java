package io.aplomb.system.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Shows that the lab and the random drill find a missing sync. The defects are planted in the lab's
 * machines, because Aplomb has no option that turns a sync off. It needs the package {@code
 * eatmydata}.
 */
@SystemTest
@Timeout(1800)
class UnsyncedWritesSoak {
    /**
     * This round cuts the power of all machines after 7 s. The sync at its start protects what the
     * drill has prepared, so that only the clients' writes are at risk.
     */
    private static final String DRILL =
            """
            aplomb drill --lab --random --seed 10979 --rounds 1 2>&1 |
              while IFS= read -r line; do echo "$line"; case $line in 'round 1: '*s) sync ;; esac; done
            """;

    private static final String POSTGRESQL_WITHOUT_FSYNC =
            """
            cd /usr/lib/postgresql; cd "$(ls | sort -n | tail -n 1)"; mkdir unsafe; mv bin/postgres unsafe
            printf '#!/bin/sh\\n[ "$1" != -D ] || set -- "$@" -c fsync=off\\nexec %s "$@"\\n' "$PWD/unsafe/postgres" >bin/postgres
            chmod +x bin/postgres
            """;

    private static final String DAEMON_WITHOUT_FSYNC =
            """
            printf '#!/bin/sh\\nexec eatmydata /usr/local/bin/aplomb "$@"\\n' >/usr/local/sbin/aplomb
            chmod +x /usr/local/sbin/aplomb
            """;

    @TempDir private Path directory;
    private PlatformLab lab;

    @BeforeEach
    void createLab() throws Exception {
        lab = new PlatformLab(directory);
    }

    private void build(String engine) throws Exception {
        lab.copy("examples/platforms/portal/web", ".");
        lab.must(
                "sed -E '/^(files|backups):/d; s/postgresql/%s/' faults.yaml >platform.yaml"
                        .formatted(engine));
        lab.must("aplomb lab up platform.yaml --disks");
    }

    @AfterEach
    void removeLab() throws Exception {
        lab.run("aplomb lab down");
    }

    /** Runs a script on each machine, reboots them all, and waits until they have recovered. */
    private void plant(String script) throws Exception {
        lab.must(
                """
                cat >plant.sh <<'END'
                %sEND
                set -e
                for each in node1 node2 node3; do aplomb lab exec $each sh -e "$PWD/plant.sh"; aplomb lab stop $each; done
                for each in node1 node2 node3; do aplomb lab start $each & done; wait
                """
                        .formatted(script));
    }

    /** Runs the round, as soon as the platform is healthy. */
    private String drill() throws Exception {
        String output = lab.must(DRILL);
        for (int tries = 1; tries < 5 && !output.contains("round 1: "); tries++) {
            output = lab.must(DRILL);
        }
        assertThat(output).contains("cut the power of all machines");
        return output;
    }

    @Test
    void powerFailure_losesRows_onlyIfPostgresqlDoesNotSync() throws Exception {
        build("postgresql");
        assertThat(drill()).contains("\nPassed: ");

        plant(POSTGRESQL_WITHOUT_FSYNC);

        assertThat(drill())
                .containsPattern("FAILED: \\d+ acknowledged write\\(s\\) were lost")
                .contains("Round 1 of seed 10979 has failed");
        lab.must("test -s drill-10979-1/node1/aplomb.log");
    }

    @Test
    void powerFailure_losesCommits_ifTheStoreDoesNotSync() throws Exception {
        RequiredTool.path("eatmydata");
        build("postgresql");
        plant(DAEMON_WITHOUT_FSYNC);

        assertThat(drill())
                .containsPattern("the cluster's state lost \\d+ commit")
                .contains("FAILED");
    }

    @Test
    void powerFailure_emptiesTheFilesOfAGaleraTransfer_onlyIfTheyAreNotSynced() throws Exception {
        build("galera");
        assertThat(emptyFilesAfterATransfer()).isEmpty();

        plant("ln -sf true /usr/bin/sync\n");

        assertThat(emptyFilesAfterATransfer()).isNotEmpty();
    }

    /**
     * Clones node2, cuts the power of all machines, and returns its empty table definitions. They
     * are listed before it has a majority, and could replace them.
     */
    private String emptyFilesAfterATransfer() throws Exception {
        lab.switchOver("node2"); // waits until both servers have joined
        lab.switchOver("node1");
        lab.must(
                """
                set -e
                aplomb lab exec node1 aplomb db clone database node2 --confirm node2:/srv/database/data
                for each in node2 node1 node3; do aplomb lab kill $each; done
                aplomb lab start node2
                aplomb lab exec node2 find /srv/database/data -name '*.frm' -empty >empty.txt
                for each in node1 node3; do aplomb lab start $each & done; wait
                """);
        return Files.readString(directory.resolve("empty.txt"));
    }
}
