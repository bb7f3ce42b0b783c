package io.aplomb.balancer.observability.stats;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.engine.RunningProxy;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ProtocolColumnsTest {
    private static final String REQUEST = "GET / HTTP/1.1\r\nhost: h\r\n\r\n";
    private static final String RESPONSE = "HTTP/1.1 204 No Content\r\n\r\n";

    /**
     * Uses HTTP/1.1 from the client to the first proxy, HTTP/2 to the second, and HTTP/1.1 to the
     * server.
     */
    @Test
    void requests_oneAnsweredAndOneNot_countForTheVersionOfEachHop() {
        String config =
                "listen f\nbind 127.0.0.1:1\ntimeout server 1m\nserver s 127.0.0.1:%d pool-purge-delay 1h %s\n";
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy second = RunningProxy.start(config.formatted(origin.port(), ""));
                RunningProxy first =
                        RunningProxy.start(config.formatted(second.port("f"), "proto h2"));
                Wire client = first.connect("f").send(REQUEST)) {
            Wire server = origin.accept().expect(REQUEST).send(RESPONSE);
            int responseBytes = client.readHead().length();
            client.send(REQUEST);
            server.expect(REQUEST);

            String http1 =
                    "h1_open_connections=1 h1_open_streams=1 h1_total_connections=1 h1_total_streams=2 h1_bytes_in=%d h1_bytes_out=%d";
            String http2 =
                    "h2_headers_rcvd=%d h2_settings_rcvd=2 h2_open_connections=1 h2_backend_open_streams=1 h2_total_connections=1 h2_backend_total_streams=2";
            assertThat(shown(row -> ProtocolColumns.frontend(first.frontend("f"), row)))
                    .isEqualTo(http1, 2 * REQUEST.length(), responseBytes);
            assertThat(shown(row -> ProtocolColumns.backend(first.backend("f"), row)))
                    .isEqualTo(http2, 1);
            assertThat(shown(row -> ProtocolColumns.frontend(second.frontend("f"), row)))
                    .startsWith(http2.formatted(2));
            assertThat(shown(row -> ProtocolColumns.backend(second.backend("f"), row)))
                    .isEqualTo(http1, RESPONSE.length(), 2 * REQUEST.length());
        }
    }

    /** Returns the non-zero columns. */
    private static String shown(Consumer<StatsRow.Builder> columns) {
        StatsRow.Builder builder = StatsRow.builder(RowKind.FRONTEND, 1, 0);
        columns.accept(builder);
        StatsRow row = builder.build();
        return Column.OF_MODULES.stream()
                .filter(column -> row.number(column) > 0)
                .map(column -> column.name().toLowerCase(Locale.ROOT) + "=" + row.number(column))
                .collect(Collectors.joining(" "));
    }
}
