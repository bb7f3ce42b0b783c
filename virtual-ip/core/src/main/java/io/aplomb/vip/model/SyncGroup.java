package io.aplomb.vip.model;

import io.aplomb.base.SourcePosition;
import java.util.List;

/**
 * Instances that change state together: a {@code vrrp_sync_group} block.
 *
 * @param members instance names in file order; at least one
 * @param weightsCount {@code sync_group_tracking_weight}: the members' tracking weights apply;
 *     otherwise they have already been set to 0
 */
public record SyncGroup(
        String name,
        List<String> members,
        Tracking tracking,
        Notifications notifications,
        boolean weightsCount,
        SourcePosition position) {

    public SyncGroup {
        members = List.copyOf(members);
    }

    /** Returns a copy with other tracked items. */
    public SyncGroup withTracking(Tracking other) {
        return new SyncGroup(name, members, other, notifications, weightsCount, position);
    }
}
