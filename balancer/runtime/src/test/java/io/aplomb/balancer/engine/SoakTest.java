package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.protocol.fastcgi.EchoApplication;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Gauge;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.transport.PipelineErrors;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.SlowTest;
import io.netty.buffer.ByteBufAllocator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Soak test that simulates one hour in sixty shortened minutes: the load rises and falls, a reload
 * happens every five minutes, and servers crash for three minutes out of ten. Afterwards everything
 * must be idle, with no leaks. {@code -Daplomb.soak.seconds=3600} runs it in real time.
 */
@Isolated
@SlowTest
class SoakTest {
    private static final int MINUTES = 60;
    private static final long MINUTE_MS = Long.getLong("aplomb.soak.seconds", 10) * 1_000 / MINUTES;

    /** All timeouts are too long to clean up a leaked connection. */
    private static final String CONFIG =
            """
            defaults
                mode http
                timeout client 1h
                timeout server 1h
                timeout connect 1h
                default-server pool-purge-delay 100ms
            frontend web
                bind 127.0.0.1:%1$d
                bind 127.0.0.1:%2$d ssl crt %3$s alpn h2,http/1.1
                compression algo gzip
                http-request set-min-rate 1 grace 1h
                http-request mirror mortal max-body 1m if { path /mirrored }
                use_backend mortal if { path /mortal }
                use_backend again if { path /h2 }
                use_backend %%[path,field(2,/)] if { path_beg /fcgi /multiplexed /shared }
                default_backend steady
            listen raw
                mode tcp
                bind 127.0.0.1:%4$d
                server s 127.0.0.1:%5$d
            backend steady
                server s 127.0.0.1:%5$d maxconn 4
            backend again
                http-request set-path /
                server self 127.0.0.1:%2$d ssl verify none alpn h2
            backend shared
                http-reuse always
                http-request set-path /
                server self 127.0.0.1:%1$d proto h2 max-reuse 20
            fcgi-app single
                docroot /
            fcgi-app many
                docroot /
                option mpxs-conns
                option max-reqs 4
            backend fcgi
                use-fcgi-app single
                server s 127.0.0.1:%7$d proto fcgi
            backend multiplexed
                use-fcgi-app many
                server s 127.0.0.1:%7$d proto fcgi
            backend mortal
                option outlier-ejection errors 2 time 100ms max-time 400ms
                option circuit-breaker min-requests 5 window 500ms open 100ms
                option retry-budget
                option redispatch
                retry-on all-retryable-errors
                server a 127.0.0.1:%6$d
                server b 127.0.0.1:%6$d
                server gone 127.0.0.2:%6$d
            """;

    private volatile int minute;

    @Test
    void hour_ofMixedTraffic_losesNoResponseBufferOrSocket() throws Exception {
        long bugs = PipelineErrors.bugs();
        try (EchoOrigin steady = new EchoOrigin();
                EchoOrigin crashing = new EchoOrigin();
                ScriptedServer application = ScriptedServer.running(EchoApplication::serve)) {
            SoakScenarios scenarios = new SoakScenarios(Ports.free(), Ports.free(), Ports.free());
            String config =
                    CONFIG.formatted(
                            scenarios.clearPort(),
                            scenarios.tlsPort(),
                            ServerUnderTest.certificate("site-pkcs1.pem"),
                            scenarios.tcpPort(),
                            steady.port(),
                            crashing.port(),
                            application.port());
            try (ServerUnderTest proxy = ServerUnderTest.start(config);
                    LeakWatch watch = new LeakWatch()) {
                Map<Gauge, String> gauges = new LinkedHashMap<>();
                try (ExecutorService threads = Executors.newCachedThreadPool()) {
                    List<Future<Integer>> clients =
                            scenarios.all().stream()
                                    .map(scenario -> threads.submit(() -> repeat(scenario)))
                                    .toList();
                    try {
                        runTheHour(proxy, config, crashing, gauges);
                    } finally {
                        minute = MINUTES;
                    }
                    for (Future<Integer> client : clients) {
                        assertThat(client.get()).isPositive();
                    }
                }
                Polling.await(
                        "gauges at rest",
                        () -> nonZeroGauges(gauges).isEmpty(),
                        () -> nonZeroGauges(gauges).toString());
                Polling.await(
                        "sockets closed",
                        () -> watch.newSockets().isEmpty(),
                        () -> "some are left open");
                assertThat(watch.leakedBuffers()).isEmpty();
            }
        }
        assertThat(PipelineErrors.bugs()).isEqualTo(bugs);
    }

    @Test
    void leaks_planted_areFound() throws Exception {
        try (LeakWatch watch = new LeakWatch();
                var _ = ScriptedServer.listening()) {
            ByteBufAllocator.DEFAULT.directBuffer(1).touch("forgotten");
            assertThat(watch.leakedBuffers()).anyMatch(report -> report.contains("forgotten"));
            assertThat(watch.newSockets()).isNotEmpty();
        }
    }

    private int repeat(SoakScenarios.Scenario scenario) throws Exception {
        int made = 0;
        do {
            scenario.run();
            made++;
            Polling.pause(10 + 5L * Math.abs(minute - MINUTES / 2));
        } while (minute < MINUTES);
        return made;
    }

    private void runTheHour(
            ServerUnderTest proxy, String config, EchoOrigin crashing, Map<Gauge, String> gauges)
            throws Exception {
        for (int now = 0; now < MINUTES; now++) {
            minute = now;
            crashing.crashing(now % 10 >= 7);
            if (now % 5 == 3) {
                proxy.reload(config);
            }
            collectGauges(proxy.server().engine().proxies(), gauges);
            Polling.pause(MINUTE_MS);
        }
    }

    /** Collects the gauges, since those of previous configurations must also return to zero. */
    private static void collectGauges(RunningProxies proxies, Map<Gauge, String> gauges) {
        proxies.frontends().forEach(each -> gauges.put(each.openConnections(), each.name()));
        for (BackendRuntime backend : proxies.backends()) {
            gauges.put(backend.sessions(), backend.name() + " sessions");
            gauges.put(backend.safeguards().copies(), backend.name() + " copies");
            for (ServerRuntime server : backend.servers()) {
                String name = backend.name() + "/" + server.name();
                gauges.put(server.sessions(), name + " sessions");
                gauges.put(server.usedConnections(), name + " used");
                gauges.put(server.idleConnections(), name + " idle");
            }
        }
    }

    private static List<String> nonZeroGauges(Map<Gauge, String> gauges) {
        return gauges.keySet().stream()
                .filter(gauge -> gauge.current() != 0)
                .map(gauge -> gauges.get(gauge) + ": " + gauge.current())
                .toList();
    }
}
