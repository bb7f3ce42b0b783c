package io.aplomb.vip.vrrp.router;

import io.aplomb.base.net.IpAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Immutable snapshot of a virtual router, for display and monitoring.
 *
 * @param sinceNs the time at which it entered the state
 * @param priority the effective priority
 * @param master the last known Master, or null if none was seen since startup
 * @param masterPriority the priority of that Master, or 0 if none
 * @param masterDownNs time without adverts after which the Master is considered down
 * @param faults the causes of the fault state; {@code sync group} if another member caused it
 */
public record RouterStatus(
        String name,
        State state,
        long sinceNs,
        int priority,
        @Nullable IpAddress master,
        int masterPriority,
        long masterDownNs,
        List<String> faults,
        Map<RouterCounter, Long> counts) {
    public RouterStatus {
        faults = List.copyOf(faults);
        counts = Map.copyOf(counts);
    }
}
