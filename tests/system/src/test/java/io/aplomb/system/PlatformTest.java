package io.aplomb.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.ClusterPart;
import io.aplomb.api.platform.ClusterPart.NodeState;
import io.aplomb.api.platform.MachinePart;
import io.aplomb.api.platform.Outcome;
import io.aplomb.api.platform.Picture;
import io.aplomb.api.platform.ProxyPart.ServerPart;
import io.aplomb.base.Check;
import io.aplomb.host.control.PlatformJson;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.system.cluster.ClusterLab;
import io.aplomb.system.machine.Passage;
import io.aplomb.testkit.Chromium;
import io.aplomb.testkit.RequiredTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the console on a cluster of two nodes, each with a load balancer and a virtual IP, and a witness without configuration. The console runs on the witness, shows all machines, and executes commands on them. */
@Timeout(300)
class PlatformTest {

    private static final int CONSOLE_PORT = 8404;
    private static final String BALANCER =
            """
            defaults
                mode tcp
                timeout connect 1s
                timeout client 5s
                timeout server 5s
            frontend echoes
                bind :8007
                default_backend app
            backend app
                server here 127.0.0.1:7 check inter 200ms
                server other 127.0.0.1:9 check inter 200ms
            """;

    @TempDir private Path folder;

    @Test
    void console_showsAllMachines_andWhatItIsToldHappensThere() throws Exception {
        String _ = RequiredTool.path("curl").toString();
        List<String> names = List.of("n1", "n2", "n3");
        try (ClusterLab lab =
                ClusterLab.boot(folder, Launcher.built(), names, List.of("192.168.1."))) {
            start(lab);
            LabMachine desk = lab.machine("n3");
            LabMachine first = lab.machine("n1");

            await(lab, desk, "all is there", PlatformTest::isWhole);
            assertThat(lab.tell(desk, "config", "history"))
                    .as("the witness, which came later, has agreed to the same")
                    .isEqualTo(lab.tell(first, "config", "history"));
            Picture picture = picture(desk);
            assertThat(picture.name()).isEqualTo("watched");
            assertThat(picture.machines())
                    .extracting(MachinePart::name)
                    .containsExactly("n3", "n1", "n2");
            assertThat(servers(picture, "n1"))
                    .extracting(ServerPart::name, ServerPart::status)
                    .hasToString("[(\"here\", \"UP\"), (\"other\", \"DOWN\")]");

            assertThat(post(desk, "servers/app/here/drain", "{\"machine\":\"n2\"}").done())
                    .isTrue();
            await(
                    lab,
                    desk,
                    "it drains",
                    now -> servers(now, "n2").getFirst().status().equals("DRAIN"));
            assertThat(servers(picture(desk), "n1").getFirst().status()).isEqualTo("UP");

            String home = place(picture(desk));
            String away = other(home);
            Outcome moved = post(desk, "resources/d/move", "{\"toNode\":\"" + away + "\"}");
            assertThat(moved.done()).as(moved.text()).isTrue();
            await(lab, desk, "it moves", now -> place(now).equals(away));
            assertThat(lab.tell(first, "config", "history")).contains("admin@n1");

            assertThat(post(desk, "virtual-ips/VI_1/hand-over", "").text())
                    .startsWith("n1: 192.168.1.12 has VI_1");
            await(
                    lab,
                    desk,
                    "n2 alone has the address",
                    now -> state(now, "n2").equals("MASTER") && state(now, "n1").equals("BACKUP"));

            drainNode(lab, desk);

            // The cluster was set up from that machine, but the others also know each other.
            lab.isolate(first);
            await(
                    lab,
                    desk,
                    "n1 alone is missed",
                    now -> !machine(now, "n1").reachable() && machine(now, "n2").reachable());
            assertThat(servers(picture(desk), "n1")).as("what was known last").hasSize(2);
        }
    }

    /** Drains a node as an operator would, through the console in a browser. */
    private void drainNode(ClusterLab lab, LabMachine desk) throws Exception {
        String home = place(picture(desk));
        try (Passage passage = Passage.to(desk, CONSOLE_PORT);
                Chromium browser = Chromium.start(folder.resolve("browser"))) {
            browser.go(passage.url());
            browser.await("Token");
            browser.problems(); // the page's initial session query was refused
            browser.fill("input[name=token]", Files.readString(token(desk)).strip());
            browser.press("Log in");
            browser.await("watched");

            browser.press(home);
            browser.pressIn("dialog footer", "Standby");
            browser.await("Put " + home + " on standby?");
            assertThat(place(picture(desk))).as("before the answer").isEqualTo(home);
            browser.pressIn("dialog footer", "Standby");
            browser.pressIn("dialog footer", "Close");
            browser.await(home + " is on standby: nothing runs there");
            await(lab, desk, "it is drained", now -> place(now).equals(other(home)));

            browser.press(home);
            browser.pressIn("dialog footer", "End standby");
            browser.pressIn("dialog footer", "End standby");
            browser.pressIn("dialog footer", "Close");
            await(lab, desk, "it is back", now -> isOnline(now, home));
            assertThat(browser.problems()).isEmpty();
        }
    }

    private static String other(String node) {
        return node.equals("n1") ? "n2" : "n1";
    }

    private static boolean isOnline(Picture picture, String node) {
        return Check.present(picture.cluster(), "cluster").nodes().stream()
                .anyMatch(each -> each.name().equals(node) && each.state() == NodeState.ONLINE);
    }

    private void start(ClusterLab lab) throws Exception {
        for (LabMachine machine : lab.machines()) {
            lab.startDaemon(machine);
        }
        Path balancer = Files.writeString(folder.resolve("haproxy.cfg"), BALANCER);
        String aplomb = Launcher.built().toString();
        for (String name : List.of("n1", "n2")) {
            int priority = name.equals("n1") ? 150 : 100;
            Path router = folder.resolve(name + ".conf");
            Path _ = Files.writeString(router, VirtualIp.router(priority, VirtualIp.FAST));
            var _ = lab.machine(name).start(aplomb, "proxy", "-db", "-f", balancer.toString());
            var _ = lab.machine(name).start(aplomb, "vrrp", "-n", "-f", router.toString());
        }
        List<String> setup = new ArrayList<>(List.of("cluster", "setup", "watched"));
        for (LabMachine machine : lab.machines()) {
            lab.await(
                    "the daemon of " + machine.name(),
                    () -> Files.exists(machine.folder().resolve("state/admin.sock")));
            if (!machine.name().equals("n3")) {
                setup.addAll(List.of(machine.name(), "addr=" + machine.address()));
            }
        }
        setup.add("--start");
        LabMachine first = lab.machine("n1");
        lab.tell(first, setup.toArray(String[]::new));
        String witness = "addr=" + lab.machine("n3").address();
        lab.tell(first, "quorum", "witness", "add", "n3", witness);
        lab.tell(first, "property", "set", "stonith-enabled=false");
        lab.tell(first, "resource", "create", "d", "ocf:pacemaker:Dummy", "--wait=60");
        var _ = lab.machine("n3").start(aplomb, "console");
        lab.await("the console", () -> Files.exists(token(lab.machine("n3"))));
    }

    private static boolean isWhole(Picture picture) {
        ClusterPart cluster = picture.cluster();
        return cluster != null
                && cluster.quorum()
                && cluster.nodes().stream().allMatch(node -> node.state() == NodeState.ONLINE)
                && cluster.nodes().stream().allMatch(node -> node.links().size() == 2)
                && picture.machines().stream().allMatch(MachinePart::reachable)
                && state(picture, "n1").equals("MASTER")
                && state(picture, "n2").equals("BACKUP")
                && isChecked(picture, "n2")
                && isChecked(picture, "n1")
                && !place(picture).isEmpty();
    }

    private static boolean isChecked(Picture picture, String machine) {
        return servers(picture, machine).stream()
                .map(ServerPart::status)
                .toList()
                .equals(List.of("UP", "DOWN"));
    }

    private static void await(
            ClusterLab lab, LabMachine desk, String wanted, Predicate<Picture> holds)
            throws Exception {
        lab.await(wanted, () -> holds.test(picture(desk)));
    }

    private static MachinePart machine(Picture picture, String name) {
        return picture.machines().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static List<ServerPart> servers(Picture picture, String machine) {
        return machine(picture, machine).proxies().stream()
                .flatMap(proxy -> proxy.backends().stream())
                .flatMap(backend -> backend.servers().stream())
                .toList();
    }

    private static String state(Picture picture, String machine) {
        return machine(picture, machine).virtualIps().stream()
                .map(MachinePart.VirtualIpPart::state)
                .findFirst()
                .orElse("");
    }

    /** Returns the machine on which the resource runs, or an empty string. */
    private static String place(Picture picture) {
        return Check.present(picture.cluster(), "cluster").resources().stream()
                .flatMap(each -> each.nodes().stream())
                .findFirst()
                .orElse("");
    }

    private static Path token(LabMachine machine) {
        return machine.folder().resolve("state/console/admin-token");
    }

    private static Picture picture(LabMachine desk) throws IOException {
        return PlatformJson.read(ask(desk, "platform", Optional.empty()), Picture.class);
    }

    private static Outcome post(LabMachine desk, String path, String body) throws IOException {
        return PlatformJson.read(
                ask(desk, path, Optional.of(body.isEmpty() ? "{}" : body)), Outcome.class);
    }

    private static String ask(LabMachine desk, String path, Optional<String> body)
            throws IOException {
        List<String> words = new ArrayList<>(List.of("curl", "-s", "--retry", "9"));
        words.addAll(List.of("--retry-connrefused", "--retry-delay", "1"));
        words.addAll(
                List.of("-H", "Authorization: Bearer " + Files.readString(token(desk)).strip()));
        body.ifPresent(
                text -> words.addAll(List.of("-H", "Content-Type: application/json", "-d", text)));
        words.add("http://127.0.0.1:" + CONSOLE_PORT + "/api/v1/" + path);
        return desk.must(words.toArray(String[]::new));
    }
}
