package io.aplomb.system.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.ProgramResult;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.cluster.lab.ClusterLab;
import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the unmodified scripts from the courses and the thesis, through links named like the
 * programs they call, on machines with the same names.
 */
@RunsClusters
class ClusterSeedTest {
    private static final Path SEEDS =
            ProjectDirectory.root().resolveSibling("shared").resolve("seed-configs");

    @TempDir private Path directory;

    @BeforeEach
    void requireSeeds() {
        assumeTrue(Files.isDirectory(SEEDS), "the seed scripts are not beside the project");
    }

    private ClusterLab lab(String network, String first, String second) throws Exception {
        ClusterLab lab =
                ClusterLab.boot(
                        directory, Launcher.built(), List.of(first, second), List.of(network));
        lab.startDaemons(lab.machines());
        lab.runOrFail(lab.machines().getFirst(), "links", links().toString());
        return lab;
    }

    private Path links() {
        return directory.resolve("links");
    }

    /** Runs a script line by line and returns the failed lines with their output. */
    private Map<String, String> failures(ClusterLab lab, String script) throws IOException {
        Map<String, String> failures = new LinkedHashMap<>();
        for (String line : Files.readAllLines(SEEDS.resolve(script))) {
            String command = "PATH=%s:$PATH; %s".formatted(links(), line);
            ProgramResult outcome = lab.machines().getFirst().run("sh", "-c", command);
            if (outcome.exitCode() != 0) {
                failures.put(line, outcome.output());
            }
        }
        return failures;
    }

    @Test
    void chapter59_runs() throws Exception {
        try (ClusterLab lab = lab("192.168.1.", "node1", "node2")) {
            assertThat(failures(lab, "chapitre59.pcs.sh")).isEmpty();
            awaitOnOne(lab, "192.168.1.100");
        }
    }

    @Test
    void module16_runs() throws Exception {
        try (ClusterLab lab = lab("192.168.1.", "node1", "node2")) {
            assertThat(failures(lab, "module16.pcs.sh")).isEmpty();
            awaitOnOne(lab, "192.168.1.100");
        }
    }

    @Test
    void thesis_runsExceptForTheGroupOfUndefinedResources() throws Exception {
        try (ClusterLab lab = lab("10.0.0.", "haproxy01", "haproxy02")) {
            Map<String, String> failures = failures(lab, "these.pcs.sh");
            assertThat(failures.keySet())
                    .containsExactly(
                            "pcs resource group add HAproxyIPs Haproxy01 Haproxy02",
                            "pcs constraint colocation add HAproxy HAproxyIPs INFINITY",
                            "pcs constraint order HAproxyIPs then HAproxy");
            awaitOnOne(lab, "10.0.0.3");
            awaitOnOne(lab, "10.0.0.4");
        }
    }

    private static void awaitOnOne(ClusterLab lab, String address) throws Exception {
        lab.await(address + " is on one machine", () -> holders(lab, address) == 1);
    }

    private static int holders(ClusterLab lab, String address) throws IOException {
        int holders = 0;
        for (LabMachine machine : lab.machines()) {
            holders += machine.holds(address) ? 1 : 0;
        }
        return holders;
    }
}
