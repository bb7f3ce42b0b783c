package io.aplomb.doctor.facts;

import java.util.List;

/**
 * Immutable snapshot of everything gathered about a machine.
 *
 * @param card the attributes for comparison with other machines
 */
public record MachineFacts(
        NodeSummary card,
        ClockStatus clock,
        KernelSettings kernel,
        MemoryInfo memory,
        HostEnvironment surroundings,
        List<Disk> disks,
        List<ProcessInfo> programs,
        List<Listener> listeners,
        List<LocalAddress> addresses,
        List<Lookup> lookups,
        List<CertificateFile> certificates,
        List<ReceivedAdvert> heard,
        Firewall firewall,
        Configurations configurations) {

    public MachineFacts {
        disks = List.copyOf(disks);
        programs = List.copyOf(programs);
        listeners = List.copyOf(listeners);
        addresses = List.copyOf(addresses);
        lookups = List.copyOf(lookups);
        certificates = List.copyOf(certificates);
        heard = List.copyOf(heard);
    }
}
