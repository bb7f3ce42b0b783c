package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.event.EventSink;
import io.aplomb.balancer.observability.events.RequestNews;
import io.aplomb.balancer.observability.events.ServerNews;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.upstream.health.AdminMode;
import io.aplomb.balancer.upstream.health.CheckResult;
import io.aplomb.balancer.upstream.health.CheckStatus;
import io.aplomb.balancer.upstream.health.HealthEffect;
import io.aplomb.balancer.upstream.health.ServerHealth;
import io.aplomb.base.Check;
import io.aplomb.base.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Tests the timeline events emitted for servers and requests. */
class NewsTest {

    private static final Clock STILL =
            new Clock() {
                @Override
                public long monotonicNs() {
                    return 0;
                }

                @Override
                public long wallMs() {
                    return 0;
                }
            };

    private static final CheckResult PASSED = new CheckResult(CheckStatus.L4_OK, 0, 1, "");
    private static final CheckResult REFUSED =
            new CheckResult(CheckStatus.L4_CONNECTION, 0, 1, "Connection refused");

    private final List<String> told = new ArrayList<>();
    private final EventSink sink =
            (kind, subject, text, figures) ->
                    told.add(
                            "%s %s %s %s"
                                    .formatted(
                                            kind, subject, text, figures.isEmpty() ? "" : figures)
                                    .strip());
    private final BackendRuntime backend =
            Check.present(
                    new RunningProxies(
                                    RunningProxy.load(
                                            """
                                            backend app
                                                server web1 127.0.0.1:1 check rise 1 fall 2
                                            """),
                                    10,
                                    STILL,
                                    1)
                            .backend("app"),
                    "backend");

    @Test
    void server_thatFailsFallsAndReturns_isToldOnceEach() {
        ServerNews news = new ServerNews(sink);
        for (CheckResult result : List.of(PASSED, REFUSED, REFUSED, REFUSED, PASSED, PASSED)) {
            change(news, health -> health.checkEnded(result, 0));
        }
        assertThat(told)
                .containsExactly(
                        "SERVER_FAILING app/web1 Layer4 connection problem: Connection refused",
                        "SERVER_DOWN app/web1 Layer4 connection problem: Connection refused",
                        "NO_SERVER app",
                        "SERVER_UP app/web1",
                        "SERVERS_BACK app");
    }

    @Test
    void server_inMaintenance_wasSetAside() {
        ServerNews news = new ServerNews(sink);
        change(news, health -> health.administer(AdminMode.FORCED_MAINT, true, 0));
        assertThat(told).containsExactly("SERVER_SET_ASIDE app/web1", "NO_SERVER app");
    }

    private void change(ServerNews news, Function<ServerHealth, List<HealthEffect>> event) {
        ServerRuntime server = Check.present(backend.server("web1"), "server");
        var _ = backend.change(server, event);
        news.look(server);
    }

    @Test
    void requests_thatAreLostOrSaved_areCountedOnceASecondAtMost() {
        RequestNews news = new RequestNews(sink);
        look(news, 0);
        count(Counter.SESSIONS, 10);
        look(news, 1_000);
        assertThat(told).as("good requests are no news").isEmpty();
        count(Counter.SESSIONS, 5);
        count(Counter.RETRIES, 2);
        count(Counter.REDISPATCHES, 1);
        look(news, 2_000);
        count(Counter.SESSIONS, 5);
        count(Counter.CONNECT_ERRORS, 3);
        look(news, 3_000);
        assertThat(told)
                .containsExactly(
                        "REQUESTS_SAVED app  {REQUESTS=5, RETRIED=2, REDISPATCHED=1}",
                        "REQUESTS_LOST app  {REQUESTS=5, FAILED=3}");
    }

    @Test
    void requests_thatAlwaysFail_areToldEverMoreSeldom() {
        RequestNews news = new RequestNews(sink);
        look(news, 0);
        for (int second = 1; second <= 3_600; second++) {
            count(Counter.CONNECT_ERRORS, 1);
            look(news, second * 1_000L);
        }
        assertThat(told).hasSizeBetween(10, 20);
    }

    private void count(Counter counter, long amount) {
        backend.counters().add(0, counter, amount);
    }

    private void look(RequestNews news, long nowMs) {
        news.look(List.of(backend), nowMs);
    }
}
