package io.aplomb.vip.lvs.plan;

import io.aplomb.vip.lvs.pool.Pool.Target;
import io.aplomb.vip.model.VirtualServer.Persistence;
import io.aplomb.vip.model.VirtualServer.Scheduler;
import io.aplomb.vip.model.VirtualServer.SchedulerFlags;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * IPVS service with its real servers.
 *
 * @param match a single address or a firewall mark
 * @param targets the real servers, with the ports to configure in IPVS
 */
public record IpvsEntry(
        Match match,
        Scheduler scheduler,
        SchedulerFlags flags,
        boolean onePacket,
        @Nullable Persistence persistence,
        List<Target> targets) {

    public IpvsEntry {
        targets = List.copyOf(targets);
    }
}
