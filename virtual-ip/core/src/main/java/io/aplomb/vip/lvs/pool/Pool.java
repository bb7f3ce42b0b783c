package io.aplomb.vip.lvs.pool;

import io.aplomb.base.net.IpAddress;
import io.aplomb.vip.model.VirtualServer.Forwarding;
import java.util.List;

/** Servers that should be in the kernel's tables, in configuration order. */
public record Pool(List<Target> targets) {

    public Pool {
        targets = List.copyOf(targets);
    }

    /**
     * One server of the pool.
     *
     * @param slot its index among the real servers; the sorry server follows the last
     * @param port 0 for the service's port
     * @param weight 0 for no new connections
     * @param failed whether the weight is 0 because a check failed ({@code inhibit_on_failure}), in
     *     which case persistent clients are also reassigned
     */
    public record Target(
            int slot,
            IpAddress address,
            int port,
            Forwarding forwarding,
            int weight,
            boolean failed,
            long upperThreshold,
            long lowerThreshold) {}
}
