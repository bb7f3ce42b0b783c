package io.aplomb.balancer.observability.stats;

import java.util.List;
import java.util.stream.Stream;

/**
 * Which lines are wanted (management manual 9.3 "show stat").
 *
 * @param proxyId -1 for all
 * @param types sum of 1 for frontends, 2 backends, 4 servers, 8 listeners; -1 for all
 * @param id -1 for all
 * @param upOnly servers that are down are left out
 * @param withoutMaintenance servers in maintenance are left out
 */
public record StatsFilter(
        int proxyId, int types, int id, boolean upOnly, boolean withoutMaintenance) {

    public static final StatsFilter ALL = new StatsFilter(-1, -1, -1, false, false);

    /** The wanted lines of a proxy. */
    Stream<StatsRow> rows(ProxyRows proxy) {
        return proxy.all().stream()
                .filter(this::accepts)
                .map(row -> row.kind() == RowKind.BACKEND ? backend(row, proxy.servers()) : row);
    }

    /** Where servers may be hidden, its status tells how many of them are up. */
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
