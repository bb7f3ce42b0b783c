package io.aplomb.balancer.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.event.EventSink;
import io.aplomb.api.platform.ProxyStatus;
import io.aplomb.balancer.engine.ProxyServer;
import io.aplomb.balancer.engine.ServerOptions;
import io.aplomb.balancer.haproxy.compile.HaproxyConfig;
import io.aplomb.balancer.haproxy.compile.LoadOptions;
import io.aplomb.balancer.haproxy.syntax.ConfigSource;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.transport.Transport;
import io.aplomb.base.Check;
import io.aplomb.host.time.SystemClock;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.Wire;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProxyStatusMapperTest {
    @Test
    void requestsForTheMonitorUri_areNotThoseOfClients() throws Exception {
        int port = Ports.free();
        String text =
                "frontend entry\n mode http\n bind 127.0.0.1:%d\n monitor-uri /alive\n"
                        .formatted(port);
        ProxyConfig config =
                HaproxyConfig.load(
                                List.of(new ConfigSource("test.cfg", text)),
                                Map.of(),
                                new DiskFiles(Path.of("/")),
                                LoadOptions.forHost("test"))
                        .config();
        ProxyServer server =
                ProxyServer.start(
                        Check.present(config, "configuration"),
                        new ServerOptions(1, Transport.best(), "test", EventSink.NONE),
                        SystemClock.INSTANCE);
        try {
            for (String path : List.of("/alive", "/alive", "/", "/alive")) {
                try (Wire client =
                        ScriptedClient.connect(port)
                                .send("GET " + path + " HTTP/1.1\r\nHost: h\r\n\r\n")) {
                    assertThat(client.readMessage())
                            .startsWith(path.equals("/") ? "HTTP/1.1 503" : "HTTP/1.1 200");
                }
            }

            ProxyStatus.Traffic traffic =
                    ProxyStatusMapper.of(
                                    server.statistics(),
                                    List.of(),
                                    server.engine().proxies(),
                                    List.of())
                            .frontends()
                            .getFirst()
                            .traffic();

            assertThat(traffic.requests()).isEqualTo(1);
        } finally {
            server.stop();
        }
    }
}
