package io.aplomb.system.database;

import io.aplomb.databases.model.Engine;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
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

    /** A fault, and the number of times that it occurs in each round. */
    private record Kind(String name, int weight, Fault fault) {}

    /** The faults that move the primary are the most frequent, because they could lose a write. */
    private static final List<Kind> KINDS =
            List.of(
                    new Kind("kill-primary-server", 5, CommonScenarios::killPrimaryServer),
                    new Kind("kill-primary-and-replica", 3, CommonScenarios::killPrimaryAndReplica),
                    new Kind("switchover", 4, CommonScenarios::switchover),
                    new Kind("partition-primary", 2, CommonScenarios::partitionPrimary),
                    new Kind("power-off-primary", 1, CommonScenarios::powerOffPrimary),
                    new Kind("power-off-replica", 1, CommonScenarios::powerOffReplica),
                    new Kind("restart-daemon", 1, CommonScenarios::restartDaemon),
                    new Kind("standby", 1, CommonScenarios::standby),
                    new Kind("hang-primary", 1, CommonScenarios::hangPrimary),
                    new Kind("power-off-all", 1, CommonScenarios::powerOffAll));

    @TempDir private Path directory;

    /** Returns the engine that the run has chosen. */
    static Engine engine() {
        return Engine.of(ENGINE).orElseThrow();
    }

    /** Creates the set. The limit on flapping would only add a delay to most faults. */
    static void setUp(DatabaseLab lab) throws Exception {
        lab.create("create", ("--max-failovers 1000 " + OPTIONS).strip());
    }

    @Test
    void daemonRestart_afterAPowerLoss_causesNoElection() throws Exception {
        try (DatabaseLab lab = DatabaseLab.boot(directory, Launcher.built(), engine(), SERVERS)) {
            lab.create("create", OPTIONS);
            new CommonScenarios(lab).restartDaemonAfterPowerLoss();
        }
    }

    @Test
    void randomFaults_loseNoAcknowledgedWrite() throws Exception {
        try (DatabaseLab lab = DatabaseLab.boot(directory, Launcher.built(), engine(), SERVERS)) {
            setUp(lab);
            Random random = new Random(SEED);
            List<Kind> round = new ArrayList<>();
            for (int count = 1; count <= FAULTS; count++) {
                if (round.isEmpty()) {
                    KINDS.forEach(each -> round.addAll(Collections.nCopies(each.weight(), each)));
                    Collections.shuffle(round, random);
                }
                Kind kind = round.removeLast();
                long startNs = System.nanoTime();
                kind.fault().inject(new CommonScenarios(lab));
                long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs);
                System.out.printf(
                        "fault %d of %d: %s passed in %d s; writes paused for %d ms%n",
                        count, FAULTS, kind.name(), seconds, lab.longestOutageMs(startNs));
            }
            System.out.print(lab.db("history main"));
        }
    }
}
