package io.aplomb.doctor.facts;

import java.util.Map;

/**
 * Sysctl values by name, such as {@code net.ipv4.ip_nonlocal_bind}. Settings that the kernel lacks
 * are absent.
 */
public record KernelSettings(Map<String, String> settings) {
    public KernelSettings {
        settings = Map.copyOf(settings);
    }

    /** Returns a numeric setting, or the given default if it is absent or not a number. */
    public long number(String name, long defaultValue) {
        String value = settings.getOrDefault(name, "");
        return value.matches("-?\\d{1,18}") ? Long.parseLong(value) : defaultValue;
    }

    /** Returns whether the setting exists and is 0. */
    public boolean isOff(String name) {
        return "0".equals(settings.get(name));
    }
}
