package io.aplomb.doctor.facts;

import java.util.List;

/**
 * What else is on a machine.
 *
 * @param startAtBoot units of other products that systemd starts, {@code haproxy}
 * @param protectionsOff what was switched off for good: {@code SELinux}, {@code firewalld}
 */
public record Surroundings(List<String> startAtBoot, List<String> protectionsOff) {
    /** Keeps copies. */
    public Surroundings {
        startAtBoot = List.copyOf(startAtBoot);
        protectionsOff = List.copyOf(protectionsOff);
    }
}
