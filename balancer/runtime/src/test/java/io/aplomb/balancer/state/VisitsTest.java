package io.aplomb.balancer.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.engine.RunningProxy;
import io.aplomb.base.net.IpAddress;
import io.aplomb.testkit.Wire;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class VisitsTest {
    private final Visits visits = new Visits();

    private boolean begins(String backend, int client, long minute) {
        return visits.begins(backend, IpAddress.v4(client), TimeUnit.MINUTES.toNanos(minute));
    }

    private long count(int clients, long minute) {
        return IntStream.range(0, clients).filter(client -> begins("shop", client, minute)).count();
    }

    @Test
    void visit_isPerBackend_andEndsAfterHalfAnHourWithoutRequests() {
        assertThat(begins("shop", 1, 100)).isTrue();
        assertThat(begins("shop", 1, 100)).isFalse();
        assertThat(begins("shop", 1, 99)).as("a late thread").isFalse();
        assertThat(begins("mail", 1, 100)).isTrue();
        assertThat(begins("shop", 1, 130)).isFalse();
        assertThat(begins("shop", 1, 160)).isFalse();
        assertThat(begins("shop", 1, 191)).isTrue();
    }

    @Test
    void backend_countsEachClientOnce_alsoAcrossAReload() throws Exception {
        String configuration =
                """
                defaults
                    mode http
                frontend www
                    bind 127.0.0.1:1 accept-proxy
                    default_backend shop
                backend shop
                    http-request return status 204
                """;
        try (RunningProxy proxy = RunningProxy.start(configuration)) {
            for (int client : List.of(1, 2, 1, 2, 3)) {
                try (Wire wire = proxy.connect("www")) {
                    wire.send("PROXY TCP4 192.0.2.%d 192.0.2.80 5000 80\r\n".formatted(client));
                    assertThat(wire.send("GET / HTTP/1.1\r\nHost: a\r\n\r\n").readHead())
                            .contains(" 204 ");
                }
                proxy.reload(configuration);
            }

            assertThat(proxy.backend("shop").counters().sum(Counter.VISITS)).isEqualTo(3);
        }
    }

    @Test
    void fiftyThousandClients_areOvercountedByLessThanThreePercent() {
        assertThat(count(50_000, 0)).isEqualTo(50_000);
        assertThat(count(50_000, 1)).isLessThan(1_500);
    }
}
