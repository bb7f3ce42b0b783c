package io.aplomb.system;

import io.aplomb.databases.model.Engine;
import io.aplomb.system.database.CommonScenarios;
import io.aplomb.system.database.DatabaseLab;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects random faults into replica sets, and checks all writes after each. Only
 * tests/soak/databases runs it.
 */
@RunsClusters
class DatabaseSoak {
    private static final long SEED = Long.getLong("aplomb.faults.seed", 1);
    private static final int FAULTS = Integer.getInteger("aplomb.faults.count", 100);
    private static final int SERVERS = Integer.getInteger("aplomb.faults.nodes", 3);
    private static final String ENGINE = System.getProperty("aplomb.faults.engine", "postgresql");
    private static final String OPTIONS = System.getProperty("aplomb.faults.options", "");

    private interface Fault {
        void inject(CommonScenarios scenarios) throws Exception;
    }

    private static final List<Map.Entry<String, Fault>> KINDS =
            List.of(
                    Map.entry("kill-primary-server", CommonScenarios::killPrimaryServer),
                    Map.entry("power-off-primary", CommonScenarios::powerOffPrimary),
                    Map.entry("partition-primary", CommonScenarios::partitionPrimary),
                    Map.entry("kill-primary-and-replica", CommonScenarios::killPrimaryAndReplica),
                    Map.entry("power-off-replica", CommonScenarios::powerOffReplica),
                    Map.entry("restart-daemon", CommonScenarios::restartDaemon),
                    Map.entry("switchover", CommonScenarios::switchover),
                    Map.entry("standby", CommonScenarios::standby),
                    Map.entry("hang-primary", CommonScenarios::hangPrimary),
                    Map.entry("power-off-all", CommonScenarios::powerOffAll));

    @TempDir private Path directory;

    /** Returns the engine that the run has chosen. */
    static Engine engine() {
        return Engine.of(ENGINE).orElseThrow();
    }

    /** Creates the set. The limit on flapping would only add a delay to most faults. */
    static void setUp(DatabaseLab lab) throws Exception {
        lab.create("setup", ("--max-failovers 1000 " + OPTIONS).strip());
    }

    @Test
    void daemonRestart_afterAPowerLoss_causesNoElection() throws Exception {
        Engine engine = Engine.of(ENGINE).orElseThrow();
        try (DatabaseLab lab = DatabaseLab.boot(directory, Launcher.built(), engine, SERVERS)) {
            lab.create("setup", OPTIONS);
            new CommonScenarios(lab).restartDaemonAfterPowerLoss();
        }
    }

    @Test
    void randomFaults_loseNoAcknowledgedWrite() throws Exception {
        try (DatabaseLab lab = DatabaseLab.boot(directory, Launcher.built(), engine(), SERVERS)) {
            setUp(lab);
            Random random = new Random(SEED);
            List<Map.Entry<String, Fault>> round = new ArrayList<>();
            for (int count = 1; count <= FAULTS; count++) {
                if (round.isEmpty()) {
                    round.addAll(KINDS);
                    Collections.shuffle(round, random);
                }
                Map.Entry<String, Fault> fault = round.removeLast();
                long startNs = System.nanoTime();
                fault.getValue().inject(new CommonScenarios(lab));
                long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs);
                System.out.printf(
                        "fault %d of %d: %s passed in %d s; writes paused for %d ms%n",
                        count, FAULTS, fault.getKey(), seconds, lab.longestOutageMs(startNs));
            }
            System.out.print(lab.db("history main"));
        }
    }
}
