package io.aplomb.balancer.admin.dynamic;

import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.state.CheckTarget;
import io.aplomb.balancer.upstream.health.CheckStatus;
import io.aplomb.balancer.upstream.health.SavedHealth;
import io.aplomb.balancer.upstream.health.ServerState;
import io.aplomb.base.Check;
import io.aplomb.base.net.IpAddress;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One line of a server state file (management guide 9.3, "show servers state").
 *
 * @param hostName the host or service name, or "-" for none
 * @param renamed whether the name was set by {@code set server fqdn}
 */
record SavedServer(
        String backend,
        String name,
        @Nullable IpAddress address,
        int port,
        String hostName,
        boolean renamed,
        CheckTarget check,
        CheckTarget agent,
        SavedHealth health) {
    private static final int MAX_WEIGHT = 256;
    private static final int MAX_PORT = 65_535;

    /** Indexed by {@code srv_op_state}. */
    private static final List<ServerState> STATES =
            List.of(
                    ServerState.STOPPED,
                    ServerState.STARTING,
                    ServerState.RUNNING,
                    ServerState.STOPPING);

    /**
     * The columns in file order. Those after {@code SRVRECORD} are newer than HAProxy 1.9 and may
     * be missing.
     */
    private enum Column {
        BE_ID,
        BE_NAME,
        ID,
        NAME,
        ADDR,
        OP_STATE,
        ADMIN_STATE,
        UWEIGHT,
        IWEIGHT,
        TIME_SINCE_LAST_CHANGE,
        CHECK_STATUS,
        CHECK_RESULT,
        CHECK_HEALTH,
        CHECK_STATE,
        AGENT_STATE,
        BE_FORCED_ID,
        FORCED_ID,
        FQDN,
        PORT,
        SRVRECORD,
        USE_SSL,
        CHECK_PORT,
        CHECK_ADDR,
        AGENT_ADDR,
        AGENT_PORT
    }

    /**
     * Parses a line.
     *
     * @throws IllegalArgumentException if the line is malformed
     */
    static SavedServer parse(String line) {
        Iterator<String> tokens = List.of(line.strip().split("\\s+", -1)).iterator();
        Map<Column, String> values = new EnumMap<>(Column.class);
        for (Column column : Column.values()) {
            Check.argument(
                    tokens.hasNext() || column.compareTo(Column.SRVRECORD) > 0, "too few columns");
            values.put(column, tokens.hasNext() ? tokens.next() : "-");
        }
        Row row = new Row(values);
        int admin = row.number(Column.ADMIN_STATE, Integer.MAX_VALUE);
        String service = row.text(Column.SRVRECORD);
        return new SavedServer(
                row.text(Column.BE_NAME),
                row.text(Column.NAME),
                IpAddress.parse(row.text(Column.ADDR)),
                row.port(Column.PORT),
                service.equals("-") ? row.text(Column.FQDN) : service,
                (admin & StateText.RENAMED) != 0 && service.equals("-"),
                row.target(Column.CHECK_ADDR, Column.CHECK_PORT),
                row.target(Column.AGENT_ADDR, Column.AGENT_PORT),
                healthOf(row, admin));
    }

    private static SavedHealth healthOf(Row row, int admin) {
        ServerState state = STATES.get(row.number(Column.OP_STATE, STATES.size() - 1));
        int status = row.number(Column.CHECK_STATUS, Integer.MAX_VALUE);
        return new SavedHealth(
                (admin & StateText.ANY_MAINT) == 0 ? state : null,
                (admin & StateText.CONFIGURED_MAINT) != 0,
                (admin & StateText.FORCED_MAINT) != 0,
                (admin & StateText.FORCED_DRAIN) != 0,
                row.number(Column.UWEIGHT, MAX_WEIGHT),
                row.number(Column.IWEIGHT, MAX_WEIGHT),
                TimeUnit.SECONDS.toMillis(
                        row.number(Column.TIME_SINCE_LAST_CHANGE, Integer.MAX_VALUE)),
                Arrays.stream(CheckStatus.values())
                        .filter(each -> each.number() == status)
                        .findFirst()
                        .orElse(CheckStatus.UNKNOWN),
                row.number(Column.CHECK_HEALTH, Integer.MAX_VALUE),
                row.number(Column.CHECK_STATE, Integer.MAX_VALUE),
                row.number(Column.AGENT_STATE, Integer.MAX_VALUE));
    }

    private record Row(Map<Column, String> values) {
        String text(Column column) {
            return Check.present(values.get(column), "column");
        }

        /**
         * Parses a port. Returns 0 if there is none, or for a negative offset, which is written
         * with ten digits.
         */
        int port(Column column) {
            return text(column).matches("-|[0-9]{10}") ? 0 : number(column, MAX_PORT);
        }

        CheckTarget target(Column address, Column port) {
            IpAddress ip = IpAddress.parse(text(address));
            return new CheckTarget(ip == null ? null : new EndpointSpec.Inet(ip, 0), port(port));
        }

        int number(Column column, int max) {
            String text = text(column);
            Check.argument(
                    text.matches("[0-9]{1,9}") && Integer.parseInt(text) <= max,
                    "invalid srv_%s value '%s'"
                            .formatted(column.name().toLowerCase(Locale.ROOT), text));
            return Integer.parseInt(text);
        }
    }
}
