package io.aplomb.system.database;

import static io.aplomb.system.database.CommonScenarios.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.DatabaseStatus.DatabasePhase;
import io.aplomb.databases.admin.SetStatus;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.LabProcess;
import io.aplomb.lab.machine.Signal;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.cluster.lab.AdminSocket;
import io.aplomb.system.cluster.lab.ClusterLab;
import io.aplomb.system.cluster.lab.StateDisk;
import io.aplomb.testkit.Polling;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests a set of three servers of any engine under failures of the cluster itself, and under
 * repeated failures. Only tests/soak/databases runs it.
 */
@RunsClusters
@TestInstance(Lifecycle.PER_CLASS)
class DatabaseClusterSoak {
    private static final Pattern LEADER = Pattern.compile("Current DC: (db\\d)");

    /** Several times the lease, and well below the daemon timeout. */
    private static final int OUTAGE_MS = 10_000;

    private DatabaseLab lab;
    private ClusterLab cluster;

    @BeforeAll
    void setUp(@TempDir Path directory) throws Exception {
        lab = DatabaseLab.boot(directory, Launcher.built(), DatabaseSoak.engine(), 3);
        cluster = lab.cluster();
        DatabaseSoak.setUp(lab);
    }

    @AfterEach
    void check() throws Exception {
        cluster.repair();
        lab.awaitHealthy();
    }

    @AfterAll
    void close() throws IOException {
        lab.close();
    }

    private LabMachine leader() throws Exception {
        LabMachine asked = lab.primary();
        List<String> found = new ArrayList<>();
        cluster.await(
                "there is a leader",
                () -> {
                    Matcher line = LEADER.matcher(ClusterLab.status(asked));
                    return line.find() && found.add(line.group(1));
                });
        return cluster.machine(found.getFirst());
    }

    private void movePrimaryTo(LabMachine target) throws Exception {
        if (lab.primary() != target) {
            lab.db("switchover main --to " + target.name());
            lab.awaitHealthy();
        }
    }

    @Test
    void primaryThatLeadsTheStore_isReplaced() throws Exception {
        movePrimaryTo(leader());
        new CommonScenarios(lab).powerOffPrimary();
    }

    @Test
    void twoFailovers_beforeTheFirstPrimaryReturns_loseNothing() throws Exception {
        LabMachine first = lab.primary();
        first.powerOff();
        LabMachine second = cluster.machine(lab.awaitWrite());
        SetStatus before =
                lab.await(
                        "the second serves",
                        now -> now.phase() == DatabasePhase.SERVING && now.protectedByReplica());

        lab.signalServer(second, "KILL");

        lab.await("a new epoch begins", now -> now.epoch() > before.epoch());
        assertThat(lab.awaitWrite()).isNotIn(first.name(), second.name());
    }

    /** The step is a line of the daemon's log. The victim is its node, or the store's leader. */
    @ParameterizedTest
    @CsvSource({
        "Freeze,false",
        "Freeze,true",
        "Promote,false",
        "Promote,true",
        "Follow,false",
        "Follow,true"
    })
    void powerLoss_afterAStepOfAPromotion_losesNothing(String step, boolean ofLeader)
            throws Exception {
        SetStatus before = lab.status();
        LabMachine leader = leader();
        Map<LabMachine, Integer> logged = new HashMap<>();
        for (LabMachine replica : lab.replicas()) {
            logged.put(replica, cluster.daemon(replica).log().length());
        }

        lab.signalServer(lab.primary(), "KILL");
        LabMachine actor = awaitStep(step, logged);
        LabMachine victim = ofLeader ? leader : actor;
        victim.powerOff();

        // The set may have to wait for a winner that had the only copy of its last records.
        lab.await(
                "the others finish, or wait for the winner",
                now ->
                        now.epoch() > before.epoch()
                                && now.phase()
                                        == (now.primary().equals(victim.name())
                                                ? DatabasePhase.ELECTING
                                                : DatabasePhase.SERVING));
    }

    private LabMachine awaitStep(String step, Map<LabMachine, Integer> logged) throws Exception {
        List<LabMachine> found = new ArrayList<>();
        Polling.await(
                "a node has done the step " + step,
                Duration.ofMinutes(1),
                2,
                () -> {
                    for (Map.Entry<LabMachine, Integer> each : logged.entrySet()) {
                        if (cluster.daemon(each.getKey())
                                        .log()
                                        .indexOf("main: " + step + "[", each.getValue())
                                >= 0) {
                            return found.add(each.getKey());
                        }
                    }
                    return false;
                },
                lab::details);
        return found.getFirst();
    }

    @Test
    void stalledDaemon_causesNoElection() throws Exception {
        SetStatus before = lab.status();
        LabProcess daemon = cluster.daemon(lab.primary());

        daemon.signal(Signal.STOP);
        Polling.pause(1_000);
        assertThat(lab.awaitWrite()).isEqualTo(before.primary());
        daemon.signal(Signal.CONT);

        assertThat(lab.awaitHealthy().epoch()).isEqualTo(before.epoch());
    }

    @Test
    void storeOutage_withIntactLeases_leavesThePrimaryAlone() throws Exception {
        SetStatus before = lab.status();
        for (LabMachine replica : lab.replicas()) {
            cluster.daemon(replica).signal(Signal.KILL);
        }

        Polling.pause(OUTAGE_MS);
        assertThat(lab.awaitWrite()).isEqualTo(before.primary());

        cluster.repair();
        assertThat(lab.awaitHealthy().epoch()).isEqualTo(before.epoch());
    }

    @Test
    void primaryWithoutAMajority_isKilled() throws Exception {
        LabMachine primary = lab.primary();
        for (LabMachine replica : lab.replicas()) {
            replica.powerOff();
        }

        cluster.await("the server refuses connections", () -> !accepts(primary));
    }

    private boolean accepts(LabMachine server) {
        try (Connection _ = lab.connect(server)) {
            return true;
        } catch (SQLException | IOException _) {
            return false;
        }
    }

    @Test
    void primaryWithoutAMajority_inMaintenance_isLeftAlone() throws Exception {
        SetStatus before = lab.status();
        LabMachine primary = lab.primary();
        cluster.pcs(primary, "property set maintenance-mode=true");
        cluster.awaitStatus(primary, "Resource management is DISABLED");
        try {
            try (var _ = PortFilter.allowOnly(primary, before.ports().getFirst())) {
                Polling.pause(OUTAGE_MS);
                assertThat(lab.awaitWrite()).isEqualTo(primary.name());
            }
            cluster.awaitStatus(primary, "Online: [ db1 db2 db3 ]");
            assertThat(lab.awaitWrite()).isEqualTo(primary.name());
        } finally {
            cluster.pcs(lab.replicas().getFirst(), "property unset maintenance-mode");
        }
    }

    /** The node may lose its lease, so the primary may move. */
    @Test
    void fullDiskOfTheStore_onThePrimary_losesNothing() throws Exception {
        LabMachine victim = lab.replicas().getFirst();
        victim.powerOff();
        victim.boot();
        StateDisk.create(victim);
        cluster.startDaemon(victim);
        lab.await("it has rejoined", now -> !member(now, victim).position().isEmpty());
        lab.awaitHealthy();
        movePrimaryTo(victim);
        LabMachine other = lab.replicas().getFirst();

        StateDisk.fill(victim);
        try {
            growLog(other);
            Polling.pause(OUTAGE_MS);
            lab.awaitWrite();
        } finally {
            StateDisk.free(victim);
        }
    }

    private void growLog(LabMachine on) throws Exception {
        Random incompressible = new Random(1);
        byte[] bytes = new byte[48 << 10];
        for (int i = 0; i < 6; i++) {
            incompressible.nextBytes(bytes);
            String property = "large=" + Base64.getUrlEncoder().encodeToString(bytes);
            cluster.await(
                    "a change is accepted",
                    () ->
                            AdminSocket.of(on)
                                    .ask("pcs", "property", "set", property, "--force")
                                    .succeeded());
        }
        cluster.pcs(on, "property unset large");
    }

    @Test
    void flappingLink_losesNothing() throws Exception {
        LabMachine primary = lab.primary();
        for (int round = 0; round < 15; round++) {
            cluster.isolate(primary);
            Polling.pause(2_000);
            cluster.heal();
            Polling.pause(2_000);
        }
    }

    @Test
    void failoversBeyondTheLimit_giveWayToARestart() throws Exception {
        CommonScenarios scenarios = new CommonScenarios(lab);
        scenarios.killPrimaryServer();
        String primary = lab.status().primary();
        lab.db("set main max-failovers=1");
        try {
            scenarios.killPrimaryServer();

            assertThat(lab.status().primary()).isEqualTo(primary);
            assertThat(lab.db("history main")).contains("too many failovers");
        } finally {
            lab.db("set main max-failovers=1000");
        }
    }
}
