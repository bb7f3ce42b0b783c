package io.aplomb.system.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.ProgramResult;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.cluster.lab.ClusterLab;
import io.aplomb.testkit.SeedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the {@code pcs} scripts among the {@link SeedFiles}, through links named like the programs
 * that they call. Each script forms its own cluster, on the same two machines.
 */
@TestInstance(Lifecycle.PER_CLASS)
@RunsClusters
class ClusterSeedTest {
    private static final List<String> ADDRESSES = List.of("192.168.1.100", "10.0.0.3", "10.0.0.4");

    private Path seeds;
    private ClusterLab lab;

    @BeforeAll
    void boot(@TempDir Path directory) throws Exception {
        seeds = SeedFiles.selected().directory();
        lab =
                ClusterLab.boot(
                        directory,
                        Launcher.built(),
                        List.of("node1", "node2"),
                        List.of("192.168.1.", "10.0.0."));
        lab.startDaemons(lab.machines());
        lab.runOrFail(lab.machines().getFirst(), "links", links().toString());
    }

    @AfterEach
    void destroyCluster() throws Exception {
        lab.pcs(lab.machines().getFirst(), "cluster destroy --all --force");
        for (String address : ADDRESSES) {
            assertThat(holders(address)).as(address).isZero();
        }
    }

    @AfterAll
    void end() throws Exception {
        if (lab != null) {
            lab.close();
        }
    }

    private Path links() {
        return lab.shared().resolve("links");
    }

    /** Runs a script line by line and returns the failed lines with their output. */
    private Map<String, String> failures(String script) throws IOException {
        Map<String, String> failures = new LinkedHashMap<>();
        for (String line : Files.readAllLines(seeds.resolve(script))) {
            // The thesis calls its machines haproxy01 and haproxy02.
            String command =
                    "PATH=%s:$PATH; %s".formatted(links(), line.replace("haproxy0", "node"));
            ProgramResult outcome = lab.machines().getFirst().run("sh", "-c", command);
            if (outcome.exitCode() != 0) {
                failures.put(line, outcome.output());
            }
        }
        return failures;
    }

    @Test
    void chapter59_runs() throws Exception {
        assertThat(failures("chapitre59.pcs.sh")).isEmpty();
        awaitOnOne("192.168.1.100");
    }

    @Test
    void module16_runs() throws Exception {
        assertThat(failures("module16.pcs.sh")).isEmpty();
        awaitOnOne("192.168.1.100");
    }

    @Test
    void thesis_runsExceptForTheGroupOfUndefinedResources() throws Exception {
        Map<String, String> failures = failures("these.pcs.sh");
        assertThat(failures.keySet())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("pcs resource group add HAproxyIPs "),
                        line ->
                                assertThat(line)
                                        .isEqualTo(
                                                "pcs constraint colocation add HAproxy HAproxyIPs INFINITY"),
                        line ->
                                assertThat(line)
                                        .isEqualTo("pcs constraint order HAproxyIPs then HAproxy"));
        awaitOnOne("10.0.0.3");
        awaitOnOne("10.0.0.4");
    }

    private void awaitOnOne(String address) throws Exception {
        lab.await(address + " is on one machine", () -> holders(address) == 1);
    }

    private int holders(String address) throws IOException {
        int holders = 0;
        for (LabMachine machine : lab.machines()) {
            holders += machine.holds(address) ? 1 : 0;
        }
        return holders;
    }
}
