package io.aplomb.api.platform;

import java.util.List;

/**
 * A machine, and what the program does on it.
 *
 * @param reachable whether it answered; where not, all else is what was known last
 * @param version of the program there
 * @param load processes that run or wait for a processor, mean of the last minute
 * @param memoryBytes in all
 * @param memoryFreeBytes that programs may have without swapping
 * @param dead components ({@code proxy}, {@code vrrp}, {@code mon}) whose process died and has no
 *     successor
 */
public record MachinePart(
        String name,
        boolean reachable,
        String version,
        int processors,
        double load,
        long memoryBytes,
        long memoryFreeBytes,
        List<ProxyPart> proxies,
        List<VirtualIpPart> virtualIps,
        List<MonitorPart> monitors,
        List<String> dead) {

    /** Keeps copies. */
    public MachinePart {
        proxies = List.copyOf(proxies);
        virtualIps = List.copyOf(virtualIps);
        monitors = List.copyOf(monitors);
        dead = List.copyOf(dead);
    }

    /** What was known last of a machine that does not answer now. */
    public MachinePart silent() {
        return new MachinePart(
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
                dead);
    }

    /**
     * A virtual address as a machine has it.
     *
     * @param name of the virtual router, {@code VI_1}
     * @param state {@code MASTER}, {@code BACKUP}, {@code FAULT} or {@code INIT}
     * @param addresses with their prefix lengths
     * @param sinceMs when it entered the state, in milliseconds since 1970
     */
    public record VirtualIpPart(
            String name,
            String state,
            int priority,
            String interfaceName,
            List<String> addresses,
            long sinceMs) {
        /** Keeps a copy. */
        public VirtualIpPart {
            addresses = List.copyOf(addresses);
        }
    }

    /**
     * A monitored service, as one machine sees it.
     *
     * @param group of hosts that it is asked of
     * @param state {@code up}, {@code degraded} (some hosts fail, enough serve), {@code down},
     *     {@code unknown} or {@code disabled}
     * @param summary what the monitor said last
     * @param sinceMs since when the state is so, in milliseconds since 1970
     * @param acknowledged who has said that he looks after it; empty for nobody
     */
    public record MonitorPart(
            String group,
            String service,
            String state,
            String summary,
            long sinceMs,
            String acknowledged) {}
}
