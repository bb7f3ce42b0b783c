package io.aplomb.balancer.observability.stats;

import static io.aplomb.testkit.PrometheusSample.parsePage;
import static io.aplomb.testkit.PrometheusSample.sample;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Compares samples with those of HAProxy's exporter for the same configuration. */
class PrometheusTextTest {

    private final SampleProxies proxies = new SampleProxies();
    private final MetricsService service = new MetricsService(proxies.reader());

    @Test
    void metrics_server_hasHaproxysNamesAndLabels() {
        assertThat(metrics("").lines())
                .contains(
                        "# TYPE haproxy_server_limit_sessions gauge",
                        "# TYPE haproxy_process_failed_resolutions counter");
        assertThat(parsePage(metrics("")))
                .contains(
                        sample("haproxy_server_limit_sessions{proxy=\"app\",server=\"s2\"} 50"),
                        sample("haproxy_server_limit_sessions{proxy=\"app\",server=\"bk\"} NaN"),
                        sample(
                                "haproxy_server_status{proxy=\"app\",server=\"off\",state=\"MAINT\"} 1"),
                        sample(
                                "haproxy_server_status{proxy=\"app\",server=\"off\",state=\"UP\"} 0"),
                        sample(
                                "haproxy_server_queue_time_average_seconds{proxy=\"app\",server=\"s1\"}"
                                        + " 0.000000"),
                        sample(
                                "haproxy_backend_http_responses_total{proxy=\"app\",code=\"2xx\"} 0"),
                        sample(
                                "haproxy_listener_status{proxy=\"web\",listener=\"http1\",state=\"OPEN\"} 1"),
                        sample("haproxy_frontend_status{proxy=\"web\",state=\"UP\"} 1"),
                        sample("haproxy_process_build_info{version=\"1.2\"} 1"));
    }

    @Test
    void metrics_withScope_containOnlyThatScope() {
        assertThat(metrics("scope=server&no-maint").lines().filter(line -> !line.startsWith("#")))
                .isNotEmpty()
                .allMatch(line -> line.startsWith("haproxy_server_"))
                .noneMatch(line -> line.contains("\"off\""));
    }

    @Test
    void metrics_emptyScope_clearsEarlierScopes() {
        assertThat(metrics("scope=server&scope=")).isEmpty();
    }

    @Test
    void metrics_unknownScope_isABadRequest() {
        assertThat(service.respond(proxies.running(), List.of(), "GET", "scope=foo").status())
                .isEqualTo(400);
    }

    @Test
    void metrics_scopeWithoutValue_isABadRequest() {
        assertThat(service.respond(proxies.running(), List.of(), "GET", "scope").status())
                .isEqualTo(400);
    }

    private String metrics(String query) {
        return new String(
                service.respond(proxies.running(), List.of(), "GET", query).body(), UTF_8);
    }
}
