package io.aplomb.vip.lvs.plan;

import io.aplomb.vip.lvs.pool.Pool.Target;
import io.aplomb.vip.model.VirtualServer.Persistence;
import io.aplomb.vip.model.VirtualServer.Scheduler;
import io.aplomb.vip.model.VirtualServer.SchedulerFlags;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A service in IPVS's table with its real servers.
 *
 * @param match one address, or a mark
 * @param targets with the port IPVS is told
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
