package io.aplomb.system.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the random drill on a whole platform; see {@code tests/soak/drill}. After a failure, the
 * directory stays, with the logs that the drill has kept.
 */
@SystemTest
@Timeout(value = 12, unit = TimeUnit.HOURS)
class RandomDrillSoak {
    /** Builds the platform of {@code faults.yaml}, on machines that have their own disks. */
    static void build(PlatformLab lab, String engine) throws Exception {
        List.of("glusterd", "restic", "mkfs.ext4", "fsfreeze", "nft").forEach(RequiredTool::path);
        lab.copy("examples/platforms/portal/web", ".");
        lab.must("sed s/postgresql/%s/ faults.yaml >platform.yaml".formatted(engine));
        lab.must("aplomb lab up platform.yaml --disks");
    }

    @Test
    void overlappingFaults_breakNoPromise(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        PlatformLab lab = new PlatformLab(directory);
        try {
            build(lab, System.getProperty("aplomb.faults.engine", "postgresql"));
            System.out.println("The progress is in " + directory.resolve("drill.txt"));

            String report =
                    lab.must(
                            "aplomb drill --lab --random --seed %s --rounds %s 2>&1 | tee drill.txt"
                                    .formatted(
                                            System.getProperty("aplomb.faults.seed", "1"),
                                            System.getProperty("aplomb.faults.rounds", "10")));

            assertThat(report).contains("\nPassed: ").doesNotContain(" 0 run(s) of jobs");
        } finally {
            lab.run("aplomb lab down");
        }
    }
}
