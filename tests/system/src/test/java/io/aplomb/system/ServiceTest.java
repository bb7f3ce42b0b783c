package io.aplomb.system;

import static io.aplomb.system.VirtualIp.ADDRESS;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.lab.machine.LabProcess;
import io.aplomb.lab.machine.Signal;
import io.aplomb.testkit.ProjectDirectory;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code aplomb daemon} as the one service of a machine, with real signals and addresses. */
@SystemTest
class ServiceTest {
    /** A Backup takes over after 1.1 s of silence. */
    private static final String ADVERTS = "version 3\n advert_int 0.3";

    /** Adverts that cover more than the time after which a Backup would take over. */
    private static final int ADVERTS_TO_OUTLAST = 6;

    @TempDir Path directory;
    private Lan lan;
    private ServiceMachine first;
    private ServiceMachine second;

    @BeforeEach
    void createMachines() throws Exception {
        lan = new Lan(directory, 2);
        first = new ServiceMachine(lan, 1, directory);
        second = new ServiceMachine(lan, 2, directory);
    }

    @AfterEach
    void removeMachines() throws IOException {
        lan.close();
    }

    @Test
    void daemon_pausedKilledAndUpgraded_movesNoAddress() throws Exception {
        first.write("keepalived.conf", VirtualIp.router(101, ADVERTS));
        second.write("keepalived.conf", VirtualIp.router(100, ADVERTS));
        first.start();
        lan.awaitOnlyHolder(1, 2, ADDRESS);
        second.start();
        LabProcess onMaster = first.monitorAddresses();
        LabProcess onBackup = second.monitorAddresses();
        List<String> master = first.watchdogs();
        List<String> backup = second.watchdogs();

        first.daemon().signal(Signal.STOP);
        awaitAdverts();
        first.daemon().signal(Signal.CONT);
        first.daemon().kill();
        awaitAdverts();
        first.start();
        first.exit(Signal.USR1);
        first.start(otherBuild());
        second.exit(Signal.USR1);
        second.start(otherBuild());
        awaitAdverts();

        assertThat(onMaster.log()).doesNotContain("Deleted");
        assertThat(onBackup.log()).doesNotContain(ADDRESS);
        assertThat(first.watchdogs()).hasSize(1).isEqualTo(master);
        lan.await("the Backup's old watchdog exits", () -> !second.watchdogs().containsAll(backup));

        first.exit(Signal.TERM);
        lan.awaitOnlyHolder(2, 2, ADDRESS);
        lan.await("the watchdog exits", () -> first.watchdogs().isEmpty());
    }

    @Test
    void node_startedAndStopped_sharesTheWatchdogWithTheAddress() throws Exception {
        first.write("keepalived.conf", VirtualIp.router(101, ADVERTS));
        first.start();
        lan.awaitOnlyHolder(1, 2, ADDRESS);
        LabProcess addresses = first.monitorAddresses();
        List<String> watchdog = first.watchdogs();

        String _ = first.run("aplomb cluster setup one m1 addr=192.168.1.11 --start");
        awaitStatus("m1 +online");
        String _ =
                first.run(
                        "aplomb resource create ip ocf:heartbeat:IPaddr2 ip=192.168.1.99 cidr_netmask=24");
        awaitStatus("ip +ocf:heartbeat:IPaddr2 +Started +m1");
        String _ = first.run("aplomb cluster stop --force");
        assertThat(lan.holds(1, "192.168.1.99")).isFalse();
        String _ = first.run("aplomb cluster start");
        lan.awaitOnlyHolder(1, 2, "192.168.1.99");
        first.daemon().kill();
        first.start();
        awaitStatus("ip +ocf:heartbeat:IPaddr2 +Started +m1");

        assertThat(first.watchdogs()).hasSize(1).isEqualTo(watchdog);
        assertThat(addresses.log()).doesNotContainPattern("Deleted.*" + ADDRESS);

        String _ = first.run("kill -9 " + watchdog.getFirst());
        first.awaitLog("virtual-ip is running", 2);
        lan.awaitOnlyHolder(1, 2, ADDRESS);
        awaitStatus("ip +ocf:heartbeat:IPaddr2 +Started +m1");
        List<String> successor = first.watchdogs();
        assertThat(successor).hasSize(1).isNotEqualTo(watchdog);

        String _ = first.run("rm /etc/aplomb/keepalived.conf");
        first.reload();
        assertThat(lan.holds(1, ADDRESS)).isFalse();
        assertThat(lan.holds(1, "192.168.1.99")).isTrue();
        assertThat(first.watchdogs()).isEqualTo(successor);
    }

    private void awaitStatus(String pattern) throws Exception {
        lan.await(
                "the status shows " + pattern,
                () -> Pattern.compile(pattern).matcher(first.output("aplomb status")).find());
    }

    /** Waits until the second machine has received enough further adverts from the first. */
    private void awaitAdverts() throws IOException {
        String _ =
                second.run(
                        "timeout 100 %s -n -i eth0 -c %d vrrp and src 192.168.1.11"
                                .formatted(RequiredTool.path("tcpdump"), ADVERTS_TO_OUTLAST));
    }

    /** Returns the command of a daemon whose jar is another file, as after an upgrade. */
    private String[] otherBuild() throws IOException {
        Path jar = directory.resolve("aplomb.jar");
        if (Files.notExists(jar)) {
            Files.copy(ProjectDirectory.root().resolve("app/target/aplomb.jar"), jar);
        }
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new String[] {java, "-XX:TieredStopAtLevel=1", "-jar", jar.toString(), "daemon"};
    }
}
