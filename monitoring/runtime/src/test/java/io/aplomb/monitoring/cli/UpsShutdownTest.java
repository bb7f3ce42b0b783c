package io.aplomb.monitoring.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.event.EventSink;
import io.aplomb.monitoring.probe.Probe;
import io.aplomb.monitoring.probe.Probes;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.SystemTest;
import io.aplomb.testkit.UpsServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a mon.cf that watches two supplies against the real server of Network UPS Tools. */
@SystemTest
final class UpsShutdownTest {
    private static final String CONFIGURATION =
            """
            hostgroup here localhost

            watch here
                service power
                    interval 1s
                    monitor aplomb:ups.monitor -t 60 -p %d left@127.0.0.1 right@127.0.0.1 ;;
                    redistribute health.alert
                    period wd {Sun-Sat}
                        alert shutdown.alert touch %s
            """;

    @TempDir private Path directory;
    private final Map<String, String> attributes = new ConcurrentHashMap<>();

    @Test
    void machine_isShutDown_whenItsLastSupplyRunsLow() throws Exception {
        Path halted = directory.resolve("halted");
        try (UpsServer server =
                        UpsServer.start(
                                Files.createDirectory(directory.resolve("nut")), "left", "right");
                EmbeddedMonitor _ = monitor(CONFIGURATION.formatted(server.port(), halted))) {
            awaitHealth("green");
            assertThat(check(server, "other@127.0.0.1").output())
                    .startsWith("other@127.0.0.1: ERR UNKNOWN-UPS\n");

            server.setStatus("left", "OB");
            assertThat(check(server, "left@127.0.0.1").exit()).isEqualTo(1);
            assertThat(check(server, "--charge=70", "left@127.0.0.1").exit()).isEqualTo(2);
            server.setStatus("left", "OB LB");
            assertThat(check(server, "left@127.0.0.1", "right@127.0.0.1").exit()).isEqualTo(1);
            awaitHealth("yellow");
            assertThat(halted).doesNotExist();

            server.setStatus("right", "OB LB");
            awaitHealth("red");
            Polling.await(
                    "the shutdown command runs", () -> Files.exists(halted), attributes::toString);
        }
    }

    private EmbeddedMonitor monitor(String configuration) throws IOException {
        return EmbeddedMonitor.start(
                Files.writeString(directory.resolve("mon.cf"), "randstart = 1s\n" + configuration),
                Map.of("APLOMB_STATE", directory.resolve("state").toString()),
                EventSink.NONE,
                attributes::put);
    }

    private static Probe.Result check(UpsServer server, String... arguments) throws Exception {
        List<String> all = new ArrayList<>(List.of("-t", "60", "-p", "" + server.port()));
        all.addAll(List.of(arguments));
        return Probes.of("ups.monitor", all).orElseThrow().check(List.of());
    }

    private void awaitHealth(String colour) throws Exception {
        Polling.await(
                "the node is " + colour,
                () -> colour.equals(attributes.get("#health-here-power")),
                attributes::toString);
    }
}
