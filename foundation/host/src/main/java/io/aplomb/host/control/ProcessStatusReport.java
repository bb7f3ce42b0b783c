package io.aplomb.host.control;

import io.aplomb.api.platform.MachineStatus.MonitorStatus;
import io.aplomb.api.platform.MachineStatus.VirtualIpStatus;
import io.aplomb.api.platform.ProxyStatus;
import java.util.List;

/**
 * Immutable status of one Aplomb process: its contribution to the platform snapshot.
 *
 * @param component {@code proxy}, {@code vrrp}, {@code cluster} or {@code mon}
 * @param configuration the absolute paths of the files it was started with, in reading order
 */
public record ProcessStatusReport(
        String component,
        long processId,
        List<String> configuration,
        List<ProxyStatus> proxies,
        List<VirtualIpStatus> virtualIps,
        List<MonitorStatus> monitors) {

    public ProcessStatusReport {
        configuration = List.copyOf(configuration);
        proxies = List.copyOf(proxies);
        virtualIps = List.copyOf(virtualIps);
        monitors = List.copyOf(monitors);
    }

    /** Returns the status of the current process, without proxies, virtual IPs or monitors. */
    public static ProcessStatusReport of(String component, List<String> configuration) {
        return new ProcessStatusReport(
                component,
                ProcessHandle.current().pid(),
                configuration,
                List.of(),
                List.of(),
                List.of());
    }
}
