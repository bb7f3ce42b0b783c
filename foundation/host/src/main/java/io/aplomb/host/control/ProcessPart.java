package io.aplomb.host.control;

import io.aplomb.api.platform.MachinePart.MonitorPart;
import io.aplomb.api.platform.MachinePart.VirtualIpPart;
import io.aplomb.api.platform.ProxyPart;
import java.util.List;

/** Immutable status of one Aplomb process: its contribution to the platform snapshot. @param component {@code proxy}, {@code vrrp}, {@code cluster} or {@code mon} @param configuration the absolute paths of the files it was started with, in reading order */
public record ProcessPart(
        String component,
        long processId,
        List<String> configuration,
        List<ProxyPart> proxies,
        List<VirtualIpPart> virtualIps,
        List<MonitorPart> monitors) {

    public ProcessPart {
        configuration = List.copyOf(configuration);
        proxies = List.copyOf(proxies);
        virtualIps = List.copyOf(virtualIps);
        monitors = List.copyOf(monitors);
    }

    /** Returns the status of the current process, without proxies, virtual IPs or monitors. */
    public static ProcessPart of(String component, List<String> configuration) {
        return new ProcessPart(
                component,
                ProcessHandle.current().pid(),
                configuration,
                List.of(),
                List.of(),
                List.of());
    }
}
