package io.aplomb.monitoring.hardware;

import io.aplomb.monitoring.hardware.DeviceHealth.Level;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A chip with temperature, fan and voltage sensors. Source: the kernel's "Naming and data format
 * standards for sysfs files" (hwmon).
 *
 * @param attributes the contents of the files in the chip's directory, by file name
 */
public record SensorChip(String name, Map<String, String> attributes) {
    /** The names of the files that describe a sensor. */
    public static final Pattern ATTRIBUTE =
            Pattern.compile(
                    "((temp|fan|in|curr|power)\\d+)_(input|min|max|crit|fault|(\\w+_)?alarm)");

    private static final int MILLI = 1000;

    public SensorChip {
        attributes = Map.copyOf(attributes);
    }

    /** Returns the health of each sensor, named as in {@code nct6775/fan2}. */
    public List<DeviceHealth> sensors() {
        return attributes.keySet().stream()
                .map(ATTRIBUTE::matcher)
                .filter(Matcher::matches)
                .map(it -> it.group(1))
                .distinct()
                .sorted()
                .map(this::sensor)
                .toList();
    }

    private DeviceHealth sensor(String sensor) {
        String id = name + '/' + sensor;
        if (number(sensor, "fault") > 0) {
            return new DeviceHealth(id, Level.DEGRADED, "fault");
        }
        if (sensor.startsWith("temp") && reaches(sensor, "crit")) {
            return new DeviceHealth(id, Level.FAILED, "at or above " + degrees(sensor, "crit"));
        }
        if (sensor.startsWith("temp") && reaches(sensor, "max")) {
            return new DeviceHealth(id, Level.DEGRADED, "at or above " + degrees(sensor, "max"));
        }
        boolean measured = attributes.containsKey(sensor + "_input");
        long minimum = number(sensor, "min");
        if (sensor.startsWith("fan") && measured && number(sensor, "input") < minimum) {
            return new DeviceHealth(id, Level.DEGRADED, "below %d RPM".formatted(minimum));
        }
        return hasAlarm(sensor)
                ? new DeviceHealth(id, Level.DEGRADED, "alarm")
                : new DeviceHealth(id, Level.HEALTHY, "within its limits");
    }

    /** Intel processors keep {@code crit_alarm} set after they have cooled down. */
    private boolean hasAlarm(String sensor) {
        return Stream.of("alarm", "min_alarm", "max_alarm").anyMatch(it -> number(sensor, it) > 0);
    }

    /** A limit of 0 is one that the firmware has not set. */
    private boolean reaches(String sensor, String limit) {
        return number(sensor, limit) > 0 && number(sensor, "input") >= number(sensor, limit);
    }

    private String degrees(String sensor, String limit) {
        return number(sensor, limit) / MILLI + " degrees";
    }

    private long number(String sensor, String item) {
        String text = attributes.getOrDefault(sensor + '_' + item, "");
        return text.matches("-?\\d{1,18}") ? Long.parseLong(text) : 0;
    }
}
