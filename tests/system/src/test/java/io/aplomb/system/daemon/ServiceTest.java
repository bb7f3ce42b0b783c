package io.aplomb.system.daemon;

import static io.aplomb.system.vip.VirtualIp.ADDRESS;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.lab.machine.LabProcess;
import io.aplomb.lab.machine.Signal;
import io.aplomb.system.DocumentedFile;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsConcurrently;
import io.aplomb.system.balancer.SteadyLoad;
import io.aplomb.system.vip.Lan;
import io.aplomb.system.vip.VirtualIp;
import io.aplomb.testkit.ChildJvm;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code aplomb daemon} as the one service of a machine, with real signals and addresses. */
@SystemTest
@RunsConcurrently
class ServiceTest {
    /** A Backup takes over after 1.1 s of silence. */
    private static final String ADVERTS = "version 3\n advert_int 0.3";

    /** Adverts that cover more than the time after which a Backup would take over. */
    private static final int ADVERTS_TO_OUTLAST = 6;

    private static final String GUIDE = "docs/guides/service.md";
    private static final int CONNECT_LIMIT_MS = 30_000;

    private static final String BALANCER =
            """
            defaults
                mode http
                timeout connect 5s
                timeout client 5m
                timeout server 5m
            listen site
                bind :8000
                http-request return status 200 hdr x-pid %pid
            """;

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
    void daemon_pausedKilledAndUpgraded_movesNoAddressAndDropsNoConnection() throws Exception {
        first.write("keepalived.conf", VirtualIp.router(101, ADVERTS));
        first.write("haproxy.cfg", BALANCER);
        second.write("keepalived.conf", VirtualIp.router(100, ADVERTS));
        first.start();
        lan.awaitOnlyHolder(1, 2, ADDRESS);
        second.start();
        LabProcess onMaster = first.monitorAddresses();
        LabProcess onBackup = second.monitorAddresses();
        List<String> master = first.watchdogs();
        List<String> backup = second.watchdogs();

        try (SteadyLoad load =
                SteadyLoad.through(() -> lan.connect(2, ADDRESS, 8000, CONNECT_LIMIT_MS))) {
            load.awaitMore(100);
            String balancer = first.run("pgrep -x haproxy").strip();
            first.daemon().signal(Signal.STOP);
            awaitAdverts();
            load.awaitMore(100);
            first.daemon().signal(Signal.CONT);
            first.daemon().kill();
            awaitAdverts();
            load.awaitMore(100);
            first.start();
            first.exit(Signal.USR1);
            load.awaitMore(100);
            assertThat(load.last()).contains("x-pid: " + balancer + "\r");

            first.start(otherBuild());
            lan.await(
                    "a new balancer serves",
                    () -> !load.last().contains("x-pid: " + balancer + "\r"));
            assertThat(load.stop()).isEmpty();
        }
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
        assertThat(first.output("pgrep -r D,R,S -x haproxy")).isEmpty();
    }

    @Test
    void node_startedAndStopped_sharesTheWatchdogAndRoutesTheBalancer() throws Exception {
        first.write(
                "haproxy.cfg",
                BALANCER + "backend follower\n    server one ip.started.aplomb:81\n");
        first.write("keepalived.conf", VirtualIp.router(101, ADVERTS));
        first.start();
        lan.awaitOnlyHolder(1, 2, ADDRESS);
        LabProcess addresses = first.monitorAddresses();
        List<String> watchdog = first.watchdogs();

        first.run("aplomb cluster setup one m1 addr=192.168.1.11 --start");
        awaitStatus("m1 +online");
        first.run(
                "aplomb resource create ip ocf:heartbeat:IPaddr2 ip=192.168.1.99 cidr_netmask=24");
        awaitStatus("ip +ocf:heartbeat:IPaddr2 +Started +m1");
        awaitStatus("follower +one +m1 +192.168.1.11:81");
        first.run("aplomb cluster stop --force");
        assertThat(lan.holds(1, "192.168.1.99")).isFalse();
        first.run("aplomb cluster start");
        lan.awaitOnlyHolder(1, 2, "192.168.1.99");
        first.daemon().kill();
        first.start();
        awaitStatus("ip +ocf:heartbeat:IPaddr2 +Started +m1");

        assertThat(first.watchdogs()).hasSize(1).isEqualTo(watchdog);
        assertThat(addresses.log()).doesNotContainPattern("Deleted.*" + ADDRESS);

        first.run("kill -9 " + watchdog.getFirst());
        first.awaitLog("virtual-ip is running", 2);
        lan.awaitOnlyHolder(1, 2, ADDRESS);
        awaitStatus("ip +ocf:heartbeat:IPaddr2 +Started +m1");
        List<String> successor = first.watchdogs();
        assertThat(successor).hasSize(1).isNotEqualTo(watchdog);

        first.run("rm /etc/aplomb/keepalived.conf");
        first.reload();
        assertThat(lan.holds(1, ADDRESS)).isFalse();
        assertThat(lan.holds(1, "192.168.1.99")).isTrue();
        assertThat(first.watchdogs()).isEqualTo(successor);
    }

    @Test
    void guide_exampleFiles_runAndSurviveErrors() throws Exception {
        lan.start(2, "web", Launcher.built().toString(), "demo-server", "web1", "0.0.0.0:8080");
        for (String name : List.of("haproxy.cfg", "keepalived.conf", "mon.cf", "console.conf")) {
            first.write(name, DocumentedFile.text(GUIDE, "/etc/aplomb/" + name));
        }
        first.run(
                "mv /etc/aplomb/haproxy.cfg /etc/site.cfg && ln -s /etc/site.cfg /etc/aplomb/haproxy.cfg");
        first.start();
        String documented =
                stable(
                        DocumentedFile.text(GUIDE, "aplomb status --full")
                                .substring("# aplomb status --full\n".length()));
        Polling.await(
                "the status is that of the guide",
                () -> stable(first.output("aplomb status --full")).equals(documented),
                () -> "see " + GUIDE);
        assertThat(
                        first.run(
                                "curl -sf -H \"Authorization: Bearer $(cat /var/lib/aplomb/console/admin-token)\" http://127.0.0.1:8404/api/v1/platform"))
                .contains("MASTER", "web1", "\"service\":\"http\"");
        assertThat(first.run("aplomb logs"))
                .contains("BACKUP -> MASTER")
                .containsOnlyOnce("the daemon is ready");

        first.write("console.conf", "listen 8404\n");
        first.write("keepalived.conf", "vrrp_instance VI_1 {\n  priority high\n}\n");
        first.write("default.vcl", "vcl 4.1;\n  nonsense\n");
        first.run("echo '  balance badly' >>/etc/site.cfg; rm /etc/aplomb/mon.cf");
        first.reload();
        assertRefusedFilesChangeNothing(
                "cache (failed), balancer (refused), virtual-ip (refused), console (refused)\n");
        first.exit(Signal.USR1);
        first.start();
        assertRefusedFilesChangeNothing(
                "cache (failed), balancer (refused), virtual-ip (refused), console (failed)\n");
        assertThat(first.output("aplomb status --json"))
                .contains("\"daemons\":", "\"name\":\"console\"", "\"platform\":");
    }

    @Test
    void dataPlanes_stoppedOrWithAStuckLoop_areRestarted() throws Exception {
        first.write(
                "default.vcl",
                """
                vcl 4.1;
                backend default { .host = "127.0.0.1"; .port = "8000"; }
                sub vcl_deliver { set resp.http.x-hits = obj.hits; }
                """);
        first.write(
                "haproxy.cfg",
                "global\n    stats socket /run/balancer.sock level admin\n" + BALANCER);
        first.start();
        String request = "curl -si -m 200 http://192.168.1.11:6081/";
        assertThat(second.run(request)).contains("x-hits: 0");
        assertThat(second.run(request)).contains("x-hits: 1");
        String cache = first.run("pgrep -x varnishd").strip();
        String balancer = first.run("pgrep -x haproxy").strip();

        first.run("kill -STOP " + cache);
        first.run("echo 'expert-mode on; debug dev loop 60000' | socat - /run/balancer.sock");

        first.awaitLog("was restarted", 2);
        assertThat(first.daemon().log())
                .contains(
                        "data plane %s has not responded".formatted(cache),
                        "data plane %s has not responded".formatted(balancer),
                        "is killed: it is stopped",
                        "is killed: an event loop is stuck");
        assertThat(second.run(request))
                .contains(" 200 ", "x-hits: 0", "x-pid: ")
                .doesNotContain("x-pid: " + balancer + "\r");
    }

    private void assertRefusedFilesChangeNothing(String components) throws IOException {
        assertThat(first.run("aplomb status --full; test $? = 1"))
                .contains(
                        components,
                        "console.conf:1:8: error",
                        "keepalived.conf:1:15: error",
                        "site.cfg:11:11",
                        "default.vcl:2:3")
                .doesNotContain("PROBE");
        assertThat(second.run("curl -sf http://" + ADDRESS)).contains("web1");
    }

    /** Removes what varies between runs: the version, the traffic, durations and column widths. */
    private static String stable(String status) {
        return status.replaceAll(" +", " ").replaceAll("(?m)^m1 - \\S+|OPEN \\d+ \\d+|\\d+ms", "");
    }

    @Test
    void daemon_withoutRoot_runsAsTheUserWithOneNotice() throws Exception {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        first.write(
                "nginx.conf",
                "events {}\nhttp { server { listen 8000; location / { return 200 \"hello\"; } } }\n");
        first.write("keepalived.conf", VirtualIp.router(101, ADVERTS));
        first.run("install -d -o nobody /var/lib/nobody /run/nobody");
        List<String> daemon = List.of(otherBuild());
        String aplomb =
                "setpriv --reuid nobody --regid nogroup --clear-groups env HOME=/var/lib/nobody XDG_RUNTIME_DIR=/run/nobody "
                        + String.join(" ", daemon.subList(0, daemon.size() - 1));
        first.start("sh", "-c", "exec " + aplomb + " daemon");

        assertThat(second.run("curl -sf http://192.168.1.11:8000/")).isEqualTo("hello");
        assertThat(first.run("ps -o user= -C nginx")).isEqualTo("nobody\n");
        assertThat(first.daemon().log()).containsOnlyOnce("not started by root");
        assertThat(first.output(aplomb + " status --full"))
                .contains("nginx, virtual-ip (failed)", "a virtual IP needs CAP_NET_ADMIN");
    }

    private void awaitStatus(String pattern) throws Exception {
        StringBuilder last = new StringBuilder();
        Polling.await(
                "the status shows " + pattern,
                () ->
                        Pattern.compile(pattern)
                                .matcher(
                                        last.replace(
                                                0,
                                                last.length(),
                                                first.output("aplomb status --full")))
                                .find(),
                last::toString);
    }

    /** Waits until the second machine has received enough further adverts from the first. */
    private void awaitAdverts() throws IOException {
        second.run(
                "timeout 100 %s -n -i eth0 -c %d vrrp and src 192.168.1.11"
                        .formatted(RequiredTool.path("tcpdump"), ADVERTS_TO_OUTLAST));
    }

    /** Returns the command of a daemon whose jar is another file, as after an upgrade. */
    private String[] otherBuild() throws IOException {
        Path jar = directory.resolve("aplomb.jar");
        if (Files.notExists(jar)) {
            Launcher.copyJar(directory);
        }
        return ChildJvm.command("-jar", jar.toString(), "daemon").toArray(String[]::new);
    }
}
