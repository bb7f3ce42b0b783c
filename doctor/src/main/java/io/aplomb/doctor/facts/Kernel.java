package io.aplomb.doctor.facts;

import java.util.Map;

/**
 * Settings of the kernel by their names, {@code net.ipv4.ip_nonlocal_bind}; those that this kernel
 * has not are absent.
 */
public record Kernel(Map<String, String> settings) {
    /** Keeps a copy. */
    public Kernel {
        settings = Map.copyOf(settings);
    }

    /** A number; what is given where the kernel has no such setting. */
    public long number(String name, long absent) {
        String value = settings.getOrDefault(name, "");
        return value.matches("-?\\d{1,18}") ? Long.parseLong(value) : absent;
    }

    /** A setting that is there, and is 0. */
    public boolean isOff(String name) {
        return "0".equals(settings.get(name));
    }
}
