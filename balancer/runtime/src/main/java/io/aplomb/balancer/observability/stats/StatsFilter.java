package io.aplomb.balancer.observability.stats;

import java.util.List;
import java.util.stream.Stream;

/**
 * Filter for statistics rows (management guide 9.3, "show stat").
 *
 * @param proxyId -1 for all
 * @param types sum of 1 for frontends, 2 for backends, 4 for servers and 8 for listeners; -1 for
 *     all
 * @param id -1 for all
 * @param upOnly whether to omit servers that are down
 * @param withoutMaintenance whether to omit servers in maintenance
 */
public record StatsFilter(
        int proxyId, int types, int id, boolean upOnly, boolean withoutMaintenance) {

    public static final StatsFilter ALL = new StatsFilter(-1, -1, -1, false, false);

    /** Returns the matching rows of a proxy. */
    Stream<StatsRow> rows(ProxyRows proxy) {
        return proxy.all().stream()
                .filter(this::accepts)
                .map(row -> row.kind() == RowKind.BACKEND ? backend(row, proxy.servers()) : row);
    }

    /**
     * Appends the count of servers that are up to the backend's status if the filter may hide
     * servers.
     */
    private StatsRow backend(StatsRow row, List<StatsRow> servers) {
        if (!upOnly && !withoutMaintenance) {
            return row;
        }
        long up = servers.stream().filter(server -> !isDown(server.text(Column.STATUS))).count();
        return row.with(
                Column.STATUS, "%s (%d/%d)".formatted(row.text(Column.STATUS), up, servers.size()));
    }

    private boolean accepts(StatsRow row) {
        return (proxyId < 0 || row.proxyId() == proxyId)
                && (types < 0 || (types & row.kind().mask()) != 0)
                && (id < 0 || row.id() == id)
                && (row.kind() != RowKind.SERVER || acceptsServer(row.text(Column.STATUS)));
    }

    private boolean acceptsServer(String status) {
        return !(upOnly && isDown(status)) && !(withoutMaintenance && status.startsWith("MAINT"));
    }

    private static boolean isDown(String status) {
        return status.startsWith("MAINT") || status.startsWith("DOWN");
    }
}
