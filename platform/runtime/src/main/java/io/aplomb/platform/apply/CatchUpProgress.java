package io.aplomb.platform.apply;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.platform.VolumeStatus.BrickStatus;
import io.aplomb.databases.model.MemberProgress;
import io.aplomb.host.time.SystemClock;
import io.aplomb.storage.volume.HealProgress;
import java.util.List;

/** The progress with which the databases and the volumes catch up. Not thread-safe. */
final class CatchUpProgress {
    private final MemberProgress members = new MemberProgress();
    private final HealProgress heals = new HealProgress();
    private long memberAdvances;
    private long filledBytes;
    private long fillingAdvances;

    void observe(PlatformSnapshot snapshot) {
        ClusterOverview cluster = snapshot.cluster();
        if (cluster == null) {
            return;
        }
        memberAdvances = members.observe(cluster.databases());
        List<BrickStatus> bricks =
                cluster.volumes().stream().flatMap(volume -> volume.bricks().stream()).toList();
        // After a restart of its daemon, a filling counts from 0 again.
        long filled = bricks.stream().mapToLong(BrickStatus::filledBytes).sum();
        fillingAdvances += filled > filledBytes ? 1 : 0;
        filledBytes = filled;
        long pending = bricks.stream().mapToLong(BrickStatus::pendingHeals).sum();
        if (pending > 0) {
            heals.observe(pending, SystemClock.nowMs());
        }
    }

    /** Returns a number that grows with each advance. */
    long position() {
        return memberAdvances + fillingAdvances + heals.position();
    }
}
