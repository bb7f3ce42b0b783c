package io.aplomb.balancer.observability.stats;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Immutable snapshot of all statistics, in configuration order.
 *
 * @param process the {@code show info} fields as text
 */
public record StatsSnapshot(List<ProxyRows> proxies, Map<InfoField, String> process) {

    public StatsSnapshot {
        proxies = List.copyOf(proxies);
        process = Map.copyOf(process);
    }

    /**
     * Returns a {@code show info} field, defaulting to "0", or to an empty string for text fields.
     */
    public String info(InfoField field) {
        return process.getOrDefault(field, field.type() == Column.Type.STR ? "" : "0");
    }

    /** Returns the fields to show: all of HAProxy's, and Aplomb's extension once it is non-zero. */
    List<InfoField> infoFields() {
        return Stream.of(InfoField.values()).filter(this::shows).toList();
    }

    boolean shows(InfoField field) {
        return field != InfoField.REGEX_LIMIT_HITS || !info(field).equals("0");
    }
}
