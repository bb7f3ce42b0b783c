package io.aplomb.vip.vrrp.track;

import java.util.List;

/**
 * Combined effect of all tracked items on a router.
 *
 * @param priority the effective priority: 255 for the address owner, otherwise 1 to 254
 * @param faults names of the items that cause the fault state
 * @param unknown names of the items that could cause it and have no result yet
 */
public record TrackingResult(int priority, List<String> faults, List<String> unknown) {
    public TrackingResult {
        faults = List.copyOf(faults);
        unknown = List.copyOf(unknown);
    }
}
