package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.transport.Loop;
import io.aplomb.testkit.Executables;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the effects of the {@code global} and {@code bind} settings for event loops and file
 * descriptors.
 */
@Isolated("measures the event loops")
class LoopTuningTest {
    private static final int RACES = 100;
    private static final String GET = "GET / HTTP/1.1\r\nHost: h\r\n\r\n";
    private static final String NO_CONTENT = "HTTP/1.1 204 No Content\r\n\r\n";

    private final int port = Ports.free();

    private String config(String global, String bind, String rest) {
        return ServerUnderTest.global(global)
                + "listen l\n bind 127.0.0.1:%d %s\n %s\n".formatted(port, bind, rest);
    }

    private static String returning(String format) {
        return "http-request return status 200 content-type text/plain lf-string " + format;
    }

    private static String body(Wire client) {
        return client.readMessage().replaceFirst("(?s).*\r\n\r\n", "");
    }

    private String request() {
        try (Wire client = ScriptedClient.connect(port)) {
            return body(client.send(GET));
        }
    }

    /**
     * Blocks the loop until both requests are queued in the kernel, since one event per round
     * leaves nothing to sort. Each request is sent first in half of the races, which is the share
     * it would win without sorting.
     */
    @ParameterizedTest
    @CsvSource({
        "'', nice -5, '', true",
        "'', '', http-request set-nice -5 if { dst 127.0.0.2 }, true",
        "tune.maxpollevents 1, nice -5, '', false"
    })
    void nice_ofOneOfTwoWaitingRequests_letsItOvertake(
            String global, String bind, String rule, boolean overtakes) throws Exception {
        String rest =
                "bind 127.0.0.2:%d %s\n %s\n %s".formatted(port, bind, rule, returning("%rt"));
        try (var proxy = ServerUnderTest.onOneLoop(config(global, "", rest));
                Wire plain = ScriptedClient.connect(port);
                Wire urgent = ScriptedClient.connect(new InetSocketAddress("127.0.0.2", port))) {
            body(urgent.send(GET));
            body(plain.send(GET));
            Loop loop = proxy.server().engine().loops().all().getFirst();
            int wins = 0;
            for (int i = 0; i < RACES; i++) {
                List<Wire> order = i % 2 == 0 ? List.of(plain, urgent) : List.of(urgent, plain);
                loop.executor().submit(() -> order.forEach(each -> each.send(GET))).get();
                wins += Long.parseLong(body(urgent)) < Long.parseLong(body(plain)) ? 1 : 0;
            }
            assertThat(wins > RACES * 0.85)
                    .as("first in %d of %d", wins, RACES)
                    .isEqualTo(overtakes);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'', process 1/2, 1111",
        "'', shards 1, 0101",
        "thread-groups 2;nbthread 2, thread 2/1, 1111",
        "nbthread 2;thread-groups 2;thread-group 1 2, thread 2/all, 0000",
        "'', process 1/1;bind 127.0.0.1:PORT shards 1 process 1/2, 0101"
    })
    void bind_withThreadsOrShards_choosesTheLoops(String global, String bind, String loops)
            throws Exception {
        try (var _ =
                ServerUnderTest.start(
                        config(global, bind, returning("%[thread]"))
                                .replace(';', '\n')
                                .replace("PORT", "" + port))) {
            assertThat(request() + request() + request() + request()).isEqualTo(loops);
        }
    }

    @Test
    void multiQueue_on_balancesTheLoops() throws Exception {
        try (var _ =
                ServerUnderTest.start(
                        config("tune.listener.multi-queue on", "", returning("%[thread]")))) {
            int lead = 0;
            for (int i = 0; i < 40; i++) {
                lead += request().equals("0") ? 1 : -1;
                assertThat(lead).isBetween(0, 2);
            }
        }
    }

    @Test
    void busyPolling_withoutTraffic_keepsTheProcessorBusy() throws Exception {
        try (var proxy = ServerUnderTest.onOneLoop(config("busy-polling", "", returning("ok")))) {
            assertThat(request()).isEqualTo("ok");
            long thread =
                    proxy.server()
                            .engine()
                            .loops()
                            .all()
                            .getFirst()
                            .executor()
                            .submit(() -> Thread.currentThread().threadId())
                            .get();
            ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            long untilNs = threads.getThreadCpuTime(thread) + 100_000_000;
            Polling.await(
                    "the loop spins",
                    () -> threads.getThreadCpuTime(thread) > untilNs,
                    () -> "it sleeps");
        }
    }

    @Test
    void profiling_switchedOn_fillsFetchesAndTable() throws Exception {
        try (var origin = ScriptedServer.answering(NO_CONTENT);
                var proxy = ServerUnderTest.start(profiled("off", origin.port()))) {
            assertThat(request()).isEqualTo("0,0,0");
            proxy.reload(profiled("on", origin.port()));
            assertThat(proxy.server().command("show profiling status"))
                    .startsWith(
                            "Per-task CPU profiling              : on            # profiling.tasks");
            assertThat(request()).matches("[1-9]\\d*,[1-9]\\d*,\\d+");
            assertThat(proxy.server().command("show profiling"))
                    .contains(
                            "  function                      calls   cpu_tot   cpu_avg   lat_tot   lat_avg\n",
                            "client_io");
        }
    }

    private String profiled(String mode, int originPort) {
        return config(
                "tune.sched.low-latency on\n profiling.tasks " + mode,
                "",
                returning("%[cpu_calls],%[cpu_ns_tot],%[lat_ns_avg]").replace("request", "response")
                        + "\n server s 127.0.0.1:"
                        + originPort);
    }

    @ParameterizedTest
    @ValueSource(strings = {"low", "high"})
    void poolRatio_exceeded_closesTheIdleConnection(String which) throws Exception {
        try (var origin = ScriptedServer.listening();
                var _ =
                        ServerUnderTest.onOneLoop(
                                config(
                                        "tune.pool-" + which + "-fd-ratio 0",
                                        "",
                                        "server s 127.0.0.1:"
                                                + origin.port()
                                                + " pool-purge-delay 1h"));
                Wire first = ScriptedClient.connect(port).send(GET);
                Wire served = origin.accept()) {
            served.readHead();
            served.send(NO_CONTENT);
            assertThat(first.readHead()).contains("204");
            try (Wire _ = ScriptedClient.connect(port).send(GET)) {
                assertThat(served.readToEnd()).isEmpty();
            }
        }
    }

    @Test
    void fdHardLimit_withoutMaxconn_determinesMaxconn() throws Exception {
        try (var proxy = ServerUnderTest.start(config("fd-hard-limit 1000", "", ""))) {
            assertThat(proxy.server().engine().maxConn()).isEqualTo(400);
        }
    }

    @Test
    void maxReloads_exceeded_abortsTheSession() throws Exception {
        try (var origin = ScriptedServer.listening()) {
            String config =
                    config(
                            "mworker-max-reloads 1",
                            "",
                            "mode tcp\n timeout tunnel 1h\n default-server send-proxy-v2-ssl-cn\n server s 127.0.0.1:"
                                    + origin.port()
                                    + " no-send-proxy-v2-ssl-cn");
            try (var proxy = ServerUnderTest.start(config);
                    Wire client = ScriptedClient.connect(port);
                    Wire served = origin.accept()) {
                proxy.reload(config);
                client.send(GET);
                assertThat(served.readHead()).startsWith("GET");
                proxy.reload(config);
                assertThat(client.readToEnd()).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void externalCheck_unlessSetuidIsWanted_gainsNoPrivileges(
            boolean wanted, @TempDir Path directory) throws Exception {
        Path script =
                Files.writeString(
                        directory.resolve("check"),
                        "#!/bin/sh\ngrep -q 'NoNewPrivs:.1' /proc/self/status && exit 71\nexit 70\n");
        Executables.make(script);
        boolean inherited =
                Files.readString(Path.of("/proc/self/status")).contains("NoNewPrivs:\t1");
        try (var proxy =
                ServerUnderTest.start(
                        config(
                                "external-check\n"
                                        + (wanted ? "" : "no ")
                                        + "insecure-setuid-wanted",
                                "",
                                "option external-check\n external-check path /usr/bin:/bin\n external-check command "
                                        + script
                                        + "\n server s 127.0.0.1:1 check"))) {
            Supplier<String> statistics = () -> proxy.server().command("show stat");
            Polling.await(
                    "the check reports",
                    () ->
                            statistics
                                    .get()
                                    .contains(wanted && !inherited ? "PROCERR,70" : "PROCERR,71"),
                    statistics);
        }
    }
}
