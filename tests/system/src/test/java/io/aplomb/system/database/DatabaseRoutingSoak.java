package io.aplomb.system.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.databases.admin.SetStatus;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.Signal;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.cluster.lab.ClusterLab;
import io.aplomb.testkit.Polling;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the ways in which clients reach a pair of servers of any engine: through a balancer on the
 * third node, and at an address that follows the primary. Only tests/soak/databases runs it.
 */
@RunsClusters
@TestInstance(Lifecycle.PER_CLASS)
class DatabaseRoutingSoak {
    private static final String CONFIGURATION =
            """
            defaults
                mode tcp
                timeout connect 5s
                timeout client 1h
                timeout server 1h
            listen writes
                bind :%1$d
                server primary main.promoted.aplomb:%1$d
            """;

    /** The writes through the balancer that were acknowledged. Their keys are negative. */
    private final List<Long> acknowledged = new ArrayList<>();

    private DatabaseLab lab;
    private ClusterLab cluster;
    private LabMachine balancer;
    private int port;
    private long key;

    @BeforeAll
    void setUp(@TempDir Path directory) throws Exception {
        lab = DatabaseLab.boot(directory, Launcher.built(), DatabaseSoak.engine(), 2);
        cluster = lab.cluster();
        DatabaseSoak.setUp(lab);
        balancer = cluster.machine("db3");
        port = lab.status().ports().getFirst();
        balancer.runChecked(
                "sh", "-c", "echo \"$0\" >/etc/aplomb/haproxy.cfg", CONFIGURATION.formatted(port));
        reload();
        cluster.await("the balancer serves", this::write);
    }

    private void reload() throws IOException {
        balancer.runChecked("sh", "-c", "echo '# changed' >>/etc/aplomb/haproxy.cfg");
        cluster.daemon(balancer).signal(Signal.HUP);
    }

    /** Writes through the balancer on a new connection, and returns whether that has succeeded. */
    private boolean write() {
        try {
            lab.execute(balancer, "INSERT INTO writes VALUES (%d)".formatted(--key));
            return acknowledged.add(key);
        } catch (SQLException | IOException _) {
            return false;
        }
    }

    @AfterEach
    void check() throws Exception {
        cluster.repair();
        lab.awaitHealthy();
        cluster.await("the balancer serves", this::write);
        List<Long> kept = new ArrayList<>();
        try (Connection connection = lab.connect(lab.primary());
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT id FROM writes WHERE id < 0")) {
            while (rows.next()) {
                kept.add(rows.getLong(1));
            }
        }
        assertThat(kept).containsAll(acknowledged);
    }

    @AfterAll
    void close() throws IOException {
        lab.close();
    }

    @Test
    void balancerCutFromThePrimary_causesNoFailover() throws Exception {
        SetStatus before = lab.status();
        LabMachine primary = lab.primary();
        cluster.loseFrames(balancer, primary);
        cluster.loseFrames(primary, balancer);

        Polling.pause(10_000);
        assertThat(lab.awaitWrite()).isEqualTo(primary.name());

        cluster.heal();
        assertThat(lab.awaitHealthy().epoch()).isEqualTo(before.epoch());
    }

    @Test
    void balancerCutFromTheCluster_keepsItsRoute_whichTakesNoWriteAfterASwitchover()
            throws Exception {
        try (var _ = PortFilter.allowOnly(balancer, port)) {
            cluster.awaitStatus(balancer, "partition WITHOUT quorum");
            reload();
            Polling.pause(2_000);
            assertThat(write()).as("a write on the last known route").isTrue();

            new CommonScenarios(lab).switchover();

            assertThat(write()).as("a write on the former primary").isFalse();
        }
    }

    @Test
    void reloads_duringASwitchover_keepTheRoutes() throws Exception {
        LabMachine target = lab.replicas().getFirst();
        FutureTask<String> switchover =
                new FutureTask<>(() -> lab.db("switchover main --to " + target.name()));
        Thread.ofPlatform().daemon().start(switchover);
        while (!switchover.isDone()) {
            reload();
            write();
        }
        switchover.get();

        assertThat(lab.primary()).isSameAs(target);
        assertThat(write()).isTrue();
    }

    /** The commands are those of docs/guides/databases.md. */
    @Test
    void colocatedAddress_followsThePrimary() throws Exception {
        String address = "192.168.1.100";
        cluster.pcs(
                balancer,
                "resource create address aplomb:IPaddr2 ip=%s cidr_netmask=24 --disabled"
                        .formatted(address));
        cluster.pcs(balancer, "constraint colocation add address with promoted main-clone");
        cluster.pcs(balancer, "resource enable address");
        awaitOnPrimaryAlone(address);

        CommonScenarios scenarios = new CommonScenarios(lab);
        scenarios.killPrimaryServer();
        awaitOnPrimaryAlone(address);
        scenarios.switchover();
        awaitOnPrimaryAlone(address);
        scenarios.powerOffPrimary();
        awaitOnPrimaryAlone(address);
    }

    private void awaitOnPrimaryAlone(String address) throws Exception {
        cluster.await("the primary has the address", () -> lab.primary().holds(address));
        assertThat(lab.replicas().getFirst().holds(address)).isFalse();
        assertThat(balancer.holds(address)).isFalse();
    }
}
