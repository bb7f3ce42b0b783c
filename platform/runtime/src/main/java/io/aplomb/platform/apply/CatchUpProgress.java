package io.aplomb.platform.apply;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.platform.VolumeStatus;
import io.aplomb.databases.model.MemberProgress;

/** The progress with which the databases and the volumes catch up. Not thread-safe. */
final class CatchUpProgress {
    private final MemberProgress members = new MemberProgress();
    private long memberAdvances;
    private long fewestHeals = Long.MAX_VALUE;
    private long healAdvances;

    void observe(PlatformSnapshot snapshot) {
        ClusterOverview cluster = snapshot.cluster();
        if (cluster == null) {
            return;
        }
        memberAdvances = members.observe(cluster.databases());
        long heals =
                cluster.volumes().stream()
                        .flatMap(volume -> volume.bricks().stream())
                        .mapToLong(VolumeStatus.BrickStatus::pendingHeals)
                        .sum();
        if (heals > 0 && heals < fewestHeals) {
            fewestHeals = heals;
            healAdvances++;
        }
    }

    /** Returns a number that grows with each advance. */
    long position() {
        return memberAdvances + healAdvances;
    }
}
