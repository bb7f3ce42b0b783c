package io.aplomb.monitoring.hardware;

import io.aplomb.monitoring.hardware.DeviceHealth.Level;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The variables of an uninterruptible power supply, as Network UPS Tools reports them. Source: RFC
 * 9271, sections 4.2.7 (LIST VAR) and 5.1 (status symbols).
 */
public record UpsStatus(Map<String, String> variables) {
    private static final Pattern VARIABLE = Pattern.compile("VAR \\S+ (\\S+) \"(.*)\"");

    /** The symbols that need attention but do not announce a loss of power. */
    private static final Map<String, String> WARNINGS =
            Map.of(
                    "OB", "on battery",
                    "LB", "battery low",
                    "RB", "replace the battery",
                    "OVER", "overloaded",
                    "BYPASS", "bypassed",
                    "OFF", "output off",
                    "ALARM", "alarm");

    public UpsStatus {
        variables = Map.copyOf(variables);
    }

    /** Parses the response to {@code LIST VAR}. */
    public static UpsStatus parse(List<String> lines) {
        return new UpsStatus(
                lines.stream()
                        .map(VARIABLE::matcher)
                        .filter(Matcher::matches)
                        .collect(
                                Collectors.toMap(
                                        it -> it.group(1), it -> it.group(2), (_, last) -> last)));
    }

    /**
     * Returns the health, which is {@link Level#FAILED} if the power is about to be cut.
     *
     * @param minChargePercent the charge below which the battery counts as low, or 0
     * @param minRuntimeS the remaining time below which the battery counts as low, or 0
     */
    public DeviceHealth health(String name, int minChargePercent, int minRuntimeS) {
        List<String> symbols = List.of(variables.getOrDefault("ups.status", "").split(" ", -1));
        if (symbols.contains("FSD")) {
            return new DeviceHealth(name, Level.FAILED, "forced shutdown");
        }
        boolean low =
                symbols.contains("LB")
                        || isBelow("battery.charge", minChargePercent)
                        || isBelow("battery.runtime", minRuntimeS);
        // A calibration drains the battery on purpose, while the mains are present.
        if (symbols.contains("OB") && low && !symbols.contains("CAL")) {
            return new DeviceHealth(name, Level.FAILED, "on battery, battery low");
        }
        List<String> warnings =
                symbols.stream().map(WARNINGS::get).filter(Objects::nonNull).toList();
        if (!warnings.isEmpty()) {
            return new DeviceHealth(name, Level.DEGRADED, String.join(", ", warnings));
        }
        return symbols.contains("OL")
                ? new DeviceHealth(name, Level.HEALTHY, "on line")
                : new DeviceHealth(name, Level.DEGRADED, "status unknown");
    }

    private boolean isBelow(String variable, int limit) {
        String value = variables.getOrDefault(variable, "");
        return value.matches("\\d{1,9}(\\.\\d+)?") && Double.parseDouble(value) < limit;
    }
}
