package io.aplomb.balancer.observability.stats;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * All figures at one moment, in the order of the configuration.
 *
 * @param process the lines of {@code show info}, as text
 */
public record StatsSnapshot(List<ProxyRows> proxies, Map<InfoField, String> process) {

    public StatsSnapshot {
        proxies = List.copyOf(proxies);
        process = Map.copyOf(process);
    }

    /** A line of {@code show info}, "0" where there is none. */
    public String info(InfoField field) {
        return process.getOrDefault(field, field.type() == Column.Type.STR ? "" : "0");
    }

    /** The lines to show: HAProxy's, and our own once it has something to tell. */
    List<InfoField> infoFields() {
        return Stream.of(InfoField.values()).filter(this::shows).toList();
    }

    boolean shows(InfoField field) {
        return field != InfoField.REGEX_LIMIT_HITS || !info(field).equals("0");
    }
}
