package io.aplomb.api.platform;

import java.util.List;

/**
 * Immutable status of a machine and of the Aplomb processes on it.
 *
 * @param reachable whether the machine responded; if not, the other values are the last known ones
 * @param version the Aplomb version on the machine
 * @param load the one-minute load average
 * @param memoryBytes total memory
 * @param memoryFreeBytes memory available without swapping
 * @param dead components ({@code proxy}, {@code vrrp}, {@code mon}) whose process died and has not
 *     been replaced
 * @param problems the daemon's components that have failed, and its internal errors
 */
public record MachineStatus(
        String name,
        boolean reachable,
        String version,
        int processors,
        double load,
        long memoryBytes,
        long memoryFreeBytes,
        List<ProxyStatus> proxies,
        List<VirtualIpStatus> virtualIps,
        List<MonitorStatus> monitors,
        List<String> dead,
        List<String> problems) {

    public MachineStatus {
        proxies = List.copyOf(proxies);
        virtualIps = List.copyOf(virtualIps);
        monitors = List.copyOf(monitors);
        dead = List.copyOf(dead);
        problems = List.copyOf(problems);
    }

    /** Returns a copy with other problems. */
    public MachineStatus withProblems(List<String> changed) {
        return new MachineStatus(
                name,
                reachable,
                version,
                processors,
                load,
                memoryBytes,
                memoryFreeBytes,
                proxies,
                virtualIps,
                monitors,
                dead,
                changed);
    }

    /** Returns a copy of this status marked as unreachable. */
    public MachineStatus asUnreachable() {
        return new MachineStatus(
                name,
                false,
                version,
                processors,
                load,
                memoryBytes,
                memoryFreeBytes,
                proxies,
                virtualIps,
                monitors,
                dead,
                problems);
    }

    /**
     * Status of a virtual router on one machine.
     *
     * @param name the router's name, such as {@code VI_1}
     * @param state {@code MASTER}, {@code BACKUP}, {@code FAULT} or {@code INIT}
     * @param addresses the virtual IPs, with prefix lengths
     * @param sinceMs when the router entered the state, in epoch milliseconds
     */
    public record VirtualIpStatus(
            String name,
            String state,
            int priority,
            String interfaceName,
            List<String> addresses,
            long sinceMs) {
        public VirtualIpStatus {
            addresses = List.copyOf(addresses);
        }
    }

    /**
     * Status of a monitored service, as seen from one machine.
     *
     * @param group the monitored host group
     * @param state {@code up}, {@code degraded} (some hosts fail, but enough remain), {@code down},
     *     {@code unknown} or {@code disabled}
     * @param summary the monitor's latest summary
     * @param sinceMs when the service entered the state, in epoch milliseconds
     * @param acknowledged the user who acknowledged the failure; empty if none has
     */
    public record MonitorStatus(
            String group,
            String service,
            String state,
            String summary,
            long sinceMs,
            String acknowledged) {}

    /** Returns the certificates that its load balancers report. */
    public List<ProxyStatus.CertificateStatus> certificates() {
        return proxies.stream().flatMap(proxy -> proxy.certificates().stream()).toList();
    }
}
