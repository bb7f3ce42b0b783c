package io.aplomb.balancer.observability.stats;

import io.aplomb.balancer.model.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The statistics rows of one proxy.
 *
 * @param frontend null if the proxy has no frontend
 * @param backend null if the proxy has no backend
 */
public record ProxyRows(
        Proxy proxy,
        @Nullable StatsRow frontend,
        List<StatsRow> listeners,
        List<StatsRow> servers,
        @Nullable StatsRow backend) {

    public ProxyRows {
        listeners = List.copyOf(listeners);
        servers = List.copyOf(servers);
    }

    /** Returns all rows in display order. */
    public List<StatsRow> all() {
        List<StatsRow> rows = new ArrayList<>();
        if (frontend != null) {
            rows.add(frontend);
        }
        rows.addAll(listeners);
        rows.addAll(servers);
        if (backend != null) {
            rows.add(backend);
        }
        return rows;
    }
}
