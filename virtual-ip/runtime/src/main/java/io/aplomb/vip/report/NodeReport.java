package io.aplomb.vip.report;

import io.aplomb.linux.netlink.InterfaceAddress;
import io.aplomb.linux.netlink.Link;
import io.aplomb.vip.model.VrrpConfig;
import io.aplomb.vip.vrrp.track.TrackStatus;
import java.util.List;
import java.util.Map;

/**
 * Immutable snapshot of all virtual routers of this machine.
 *
 * @param nowNs the time of the snapshot on the clock of {@code RouterStatus.sinceNs}
 * @param wallNs the same time in epoch nanoseconds
 * @param trackStatuses statuses of the tracked items, keyed by names such as {@code script NAME}
 *     and {@code interface NAME}
 */
public record NodeReport(
        VrrpConfig config,
        List<RouterReport> routers,
        List<GroupReport> groups,
        Map<String, TrackStatus> trackStatuses,
        List<Link> links,
        List<InterfaceAddress> addresses,
        long nowNs,
        long wallNs) {

    public NodeReport {
        routers = List.copyOf(routers);
        groups = List.copyOf(groups);
        trackStatuses = Map.copyOf(trackStatuses);
        links = List.copyOf(links);
        addresses = List.copyOf(addresses);
    }

    /** Returns the time at which a router entered its state, in epoch nanoseconds. */
    long sinceWallNs(RouterReport router) {
        return wallNs - (nowNs - router.status().sinceNs());
    }

    /** Returns the status of a tracked script. */
    TrackStatus script(String name) {
        return trackStatuses.getOrDefault("script " + name, TrackStatus.UNKNOWN);
    }
}
