package io.aplomb.host.control;

import io.aplomb.api.platform.MachinePart.MonitorPart;
import io.aplomb.api.platform.MachinePart.VirtualIpPart;
import io.aplomb.api.platform.ProxyPart;
import java.util.List;

/**
 * A process of this program, and its part of the platform's picture.
 *
 * @param component what it is: {@code proxy}, {@code vrrp}, {@code cluster}, {@code mon}
 * @param configuration the files that it was started with, in reading order, absolute
 */
public record ProcessPart(
        String component,
        long processId,
        List<String> configuration,
        List<ProxyPart> proxies,
        List<VirtualIpPart> virtualIps,
        List<MonitorPart> monitors) {

    /** Keeps copies. */
    public ProcessPart {
        configuration = List.copyOf(configuration);
        proxies = List.copyOf(proxies);
        virtualIps = List.copyOf(virtualIps);
        monitors = List.copyOf(monitors);
    }

    /** One that has nothing to show but itself; others are made with the part that they have. */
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
