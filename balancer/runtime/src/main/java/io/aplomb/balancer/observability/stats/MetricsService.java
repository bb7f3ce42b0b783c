package io.aplomb.balancer.observability.stats;

import io.aplomb.balancer.routing.stick.StickTable;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.FrontendRuntime;
import io.aplomb.balancer.state.RunningProxies;
import java.util.Collection;

/** Metrics services for {@code http-request use-service}. Thread-safe and non-blocking. */
public final class MetricsService {

    private static final String CONTENT_TYPE = "text/plain; version=0.0.4";

    private final SnapshotReader reader;

    public MetricsService(SnapshotReader reader) {
        this.reader = reader;
    }

    /**
     * Returns the Prometheus response to a request.
     *
     * @param query the query string without its question mark
     */
    public StatsResponse respond(
            RunningProxies proxies, Collection<StickTable> tables, String method, String query) {
        if (!isReadMethod(method)) {
            return notAllowed();
        }
        MetricsQuery wanted = MetricsQuery.parse(query);
        if (wanted == null) {
            return StatsResponse.text(400, "text/plain", "Unknown scope\n");
        }
        String text = new PrometheusText(reader.read(proxies), wanted).write(tables);
        // The caches belong to none of HAProxy's scopes.
        String caches = query.contains("scope=") ? "" : proxies.caches().metrics();
        return StatsResponse.text(200, CONTENT_TYPE, text + caches);
    }

    /**
     * Returns nginx's {@code stub_status} page with identical whitespace, because monitoring tools
     * parse it by position.
     */
    public StatsResponse stub(RunningProxies proxies, String method) {
        long open = 0;
        long accepted = 0;
        long requests = 0;
        for (FrontendRuntime each : proxies.frontends()) {
            open += each.openConnections().current();
            accepted += each.counters().total(Counter.CONNECTIONS);
            requests += each.counters().total(Counter.REQUESTS);
        }
        long passed = proxies.backends().stream().mapToLong(it -> it.sessions().current()).sum();
        // Add one for this request; HTTP/2 requests share connections.
        long busy = Math.min(open, passed + 1);
        String text =
                ("Active connections: %d \nserver accepts handled requests\n %d %d %d \n"
                                + "Reading: 0 Writing: %d Waiting: %d \n")
                        .formatted(open, accepted, accepted, requests, busy, open - busy);
        return isReadMethod(method) ? StatsResponse.text(200, "text/plain", text) : notAllowed();
    }

    private static boolean isReadMethod(String method) {
        return method.equals("GET") || method.equals("HEAD");
    }

    private static StatsResponse notAllowed() {
        return StatsResponse.text(405, "text/plain", "Method not allowed\n");
    }
}
