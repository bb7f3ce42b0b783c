package io.aplomb.monitoring.mon;

import io.aplomb.base.config.InvalidLineException;
import io.aplomb.monitoring.model.Service.Objective;
import java.math.BigDecimal;
import java.util.Map;

/**
 * Parser for a service's availability objective. Mon has no directives for this, so the settings
 * are {@code APLOMB_*} environment variables, which keeps the file valid for Mon.
 */
final class ObjectiveReader {

    private static final String PREFIX = "APLOMB_";
    private static final String TARGET = "APLOMB_TARGET";
    private static final String LAYER = "APLOMB_LAYER";
    private static final String HOSTS = "APLOMB_HOSTS";
    private static final BigDecimal PERCENT = BigDecimal.valueOf(100);

    /** Default layer of a service, by the base name of its monitor. */
    private static final Map<String, String> LAYERS =
            Map.ofEntries(
                    Map.entry("fping", "network"),
                    Map.entry("ping", "network"),
                    Map.entry("dns", "network"),
                    Map.entry("freespace", "storage"),
                    Map.entry("loadavg", "machine"),
                    Map.entry("memory", "machine"),
                    Map.entry("linux-temp", "machine"),
                    Map.entry("ps", "machine"),
                    Map.entry("softraid", "storage"),
                    Map.entry("multipath", "storage"),
                    Map.entry("smart", "storage"),
                    Map.entry("bond", "network"),
                    Map.entry("sensors", "machine"),
                    Map.entry("ups", "machine"),
                    Map.entry("msql-mysql", "database"),
                    Map.entry("mysql", "database"),
                    Map.entry("postgresql", "database"));

    private static final String DEFAULT_LAYER = "application";

    private String layer = "";
    private double target;
    private int hosts;

    void apply(String variable, String value, Entry entry) throws InvalidLineException {
        switch (variable) {
            case TARGET -> target = target(value, entry);
            case LAYER -> layer = value.strip();
            case HOSTS -> {
                if (!value.strip().matches("[1-9]\\d{0,4}")) {
                    throw entry.refusal(
                            HOSTS + ": '%s' is not a number of hosts".formatted(value),
                            "write how many hosts must be up for the service to be available");
                }
                hosts = Integer.parseInt(value.strip());
            }
            default -> {
                if (variable.startsWith(PREFIX)) {
                    throw entry.refusal(
                            variable + " is not known",
                            "there are " + String.join(", ", TARGET, LAYER, HOSTS));
                }
            }
        }
    }

    private static double target(String value, Entry entry) throws InvalidLineException {
        String number = value.strip().replace("%", "").strip().replace(',', '.');
        if (number.matches("\\d{1,2}(\\.\\d{1,9})?")) {
            double share = new BigDecimal(number).divide(PERCENT).doubleValue();
            if (share > 0) {
                return share;
            }
        }
        throw entry.refusal(
                TARGET + ": '%s' is not a valid availability".formatted(value),
                "write it in percent, above 0 and below 100, such as 99.9%");
    }

    Objective objective(String monitor) {
        String kind = monitor.replaceAll("^aplomb:|^.*/|\\.monitor$", "");
        return new Objective(
                layer.isEmpty() ? LAYERS.getOrDefault(kind, DEFAULT_LAYER) : layer, target, hosts);
    }
}
