package io.aplomb.doctor.facts;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Other software on a machine that affects Aplomb.
 *
 * @param startAtBoot other products' enabled systemd units, such as {@code haproxy}
 * @param protectionsOff permanently disabled security features: {@code SELinux}, {@code firewalld}
 * @param untested the system and the packages with which Aplomb has not been tested
 * @param deletedLibraries the replaced files whose code Aplomb's servers still run, by the name of
 *     the process
 */
public record HostEnvironment(
        List<String> startAtBoot,
        List<String> protectionsOff,
        List<String> untested,
        Map<String, Set<String>> deletedLibraries) {
    public HostEnvironment {
        startAtBoot = List.copyOf(startAtBoot);
        protectionsOff = List.copyOf(protectionsOff);
        untested = List.copyOf(untested);
        deletedLibraries = Map.copyOf(deletedLibraries);
    }
}
