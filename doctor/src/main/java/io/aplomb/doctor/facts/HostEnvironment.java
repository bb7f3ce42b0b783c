package io.aplomb.doctor.facts;

import java.util.List;

/**
 * Other software on a machine that affects Aplomb.
 *
 * @param startAtBoot other products' enabled systemd units, such as {@code haproxy}
 * @param protectionsOff permanently disabled security features: {@code SELinux}, {@code firewalld}
 * @param untested the system and the packages with which Aplomb has not been tested
 */
public record HostEnvironment(
        List<String> startAtBoot, List<String> protectionsOff, List<String> untested) {
    public HostEnvironment {
        startAtBoot = List.copyOf(startAtBoot);
        protectionsOff = List.copyOf(protectionsOff);
        untested = List.copyOf(untested);
    }
}
