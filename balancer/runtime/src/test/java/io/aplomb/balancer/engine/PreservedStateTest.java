package io.aplomb.balancer.engine;

import static io.aplomb.balancer.engine.ControlledServer.address;
import static io.aplomb.balancer.engine.ControlledServer.origin;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.state.Counter;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the state that survives a reload and, with a state file, a restart. */
class PreservedStateTest {
    @TempDir private Path directory;

    @Test
    void reload_withoutSlowStart_endsTheWarmingUp() throws Exception {
        try (var proxy = new ControlledServer("server s 127.0.0.1:9 slowstart 1h")) {
            proxy.command("disable server be/s");
            proxy.command("enable server be/s");
            assertThat(proxy.stat("s", "throttle")).isNotEmpty();

            proxy.reload("server s 127.0.0.1:9");

            assertThat(proxy.stat("s", "throttle")).isEmpty();
        }
    }

    @Test
    void reload_withoutTrack_forgetsThatTheOtherIsDown() throws Exception {
        String lines = "server t 127.0.0.1:%d check\nserver s 127.0.0.1:9".formatted(Ports.free());
        try (var proxy = new ControlledServer(lines + " track t")) {
            proxy.awaitStat("s", "status", "DOWN");

            proxy.reload(lines);

            assertThat(proxy.backend().usableServers()).isOne();
        }
    }

    @Test
    void reload_withoutDisabled_startsInTheInitialState() throws Exception {
        try (var silent = ScriptedServer.listening()) {
            String lines =
                    "option httpchk\nserver s "
                            + ControlledServer.address(silent)
                            + " check inter 1h";
            try (var proxy = new ControlledServer(lines + " disabled")) {
                proxy.reload(lines);

                assertThat(proxy.stat("s", "status")).isEqualTo("UP 1/3");
            }
        }
    }

    @Test
    void reload_heldRequest_getsAServerThatComesUpLater() throws Exception {
        String down = "option hold 2m\n server a 127.0.0.1:1 disabled\n";
        try (var origin = origin("new");
                var proxy = new ControlledServer(down);
                Wire client = proxy.send("/")) {
            proxy.awaitStat("BACKEND", "qcur", "1");
            proxy.reload(down);
            proxy.reload(down + "server b " + address(origin) + " disabled");
            proxy.awaitStat("BACKEND", "qcur", "1");
            proxy.command("enable server be/b");
            assertThat(client.readMessage()).endsWith("new");
            assertThat(proxy.backend().counters().sum(Counter.HOLDS)).isEqualTo(1);
        }
    }

    @Test
    void reload_fullServer_staysFullAndKeepsItsQueue() throws Exception {
        try (var origin = ScriptedServer.listening()) {
            String lines = "timeout queue 2m\n server a " + address(origin) + " maxconn 1";
            try (var proxy = new ControlledServer(lines);
                    Wire first = proxy.send("/");
                    Wire busy = origin.accept();
                    Wire second = proxy.send("/")) {
                proxy.awaitStat("BACKEND", "qcur", "1");
                proxy.reload(lines);
                proxy.awaitStat("BACKEND", "qcur", "1");
                assertThat(proxy.stat("a", "scur")).isEqualTo("1");
                busy.readHead();
                busy.send(ControlledServer.response("1"));
                assertThat(first.readMessage()).endsWith("1");
                try (Wire next = origin.accept()) {
                    next.readHead();
                    next.send(ControlledServer.response("2"));
                    assertThat(second.readMessage()).endsWith("2");
                }
                proxy.awaitStat("a", "hrsp_2xx", "2");
            }
        }
    }

    @Test
    void stateText_agentAtAnIpv6Address_hasTheFullAddress() throws Exception {
        try (var proxy =
                new ControlledServer(
                        "server s 127.0.0.1:1 agent-check agent-addr ::1 agent-port 1")) {
            assertThat(proxy.command("show servers state")).endsWith(" - ::1 1");
        }
    }

    @Test
    void stateFile_checkPortsAndAddresses_areRestoredUntilAReloadEditsThem() throws Exception {
        String global = "server-state-base " + directory;
        String lines =
                """
                load-server-state-from-file local
                server s 127.0.0.1:%d no-ssl disabled check agent-check addr localhost port 1
                """;
        try (var before = new ControlledServer(global, lines.formatted(1))) {
            assertThat(before.command("show servers state"))
                    .endsWith(" 1 - -1 1 127.0.0.1 127.0.0.1 1");
            before.command(
                    "set server be/s addr 127.0.0.1 port 2; set server be/s check-addr 127.0.0.3 port 3; set server be/s agent-addr 127.0.0.4 port 4");
            Files.writeString(directory.resolve("be"), before.command("show servers state"));
        }
        try (var after = new ControlledServer(global, lines.formatted(1))) {
            assertThat(after.command("show servers state"))
                    .endsWith(" 2 - -1 3 127.0.0.3 127.0.0.4 4");

            after.reload(lines.formatted(5));
            assertThat(after.stat("s", "addr")).isEqualTo("127.0.0.1:5");
        }
    }

    @Test
    void stateFile_restart_restoresWhatTheConfigurationHasNotChanged() throws Exception {
        String global = "server-state-base " + directory;
        String lines =
                """
                load-server-state-from-file local
                server dead 127.0.0.1:1 check inter 20ms
                server resting 127.0.0.1:1
                server woken 127.0.0.1:1 disabled
                server named host.invalid:80 init-addr last,none
                server changed 127.0.0.1:1 weight %d
                """;
        try (var before = new ControlledServer(global, lines.formatted(1))) {
            before.awaitStat("dead", "status", "DOWN");
            before.command(
                    "disable health be/dead; disable server be/resting; enable server be/woken");
            before.command(
                    "set weight be/woken 9; set weight be/changed 9; set server be/named addr 127.0.0.7");
            Files.writeString(
                    directory.resolve("be"), before.command("show servers state") + "\nnonsense\n");
        }
        try (var after = new ControlledServer(global, lines.formatted(2))) {
            assertThat(after.stat("dead", "status")).isEqualTo("DOWN");
            assertThat(after.stat("resting", "status")).isEqualTo("MAINT");
            assertThat(after.stat("woken", "status")).isEqualTo("no check");
            assertThat(after.stat("woken", "weight")).isEqualTo("9");
            assertThat(after.stat("changed", "weight")).isEqualTo("2");
            assertThat(after.stat("named", "addr")).isEqualTo("127.0.0.7:80");

            after.command("set weight be/woken 4");
            after.reload(lines.formatted(2));
            assertThat(after.stat("woken", "weight")).as("the file is stale by now").isEqualTo("4");
        }
    }
}
