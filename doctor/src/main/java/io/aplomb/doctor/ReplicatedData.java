package io.aplomb.doctor;

import io.aplomb.api.platform.BackupStatus;
import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.api.platform.MirrorStatus;
import io.aplomb.api.platform.SiteStatus;
import io.aplomb.api.platform.VolumeStatus;
import io.aplomb.doctor.gather.DrbdResourceFiles;
import io.aplomb.doctor.gather.RunningCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The status of the data that the cluster keeps on several machines. */
record ReplicatedData(
        List<DatabaseStatus> databases,
        List<VolumeStatus> volumes,
        List<MirrorStatus> mirrors,
        List<BackupStatus> backups,
        Optional<SiteStatus> site) {
    /** Asks the daemon that an environment locates. The lists are empty if none runs. */
    static ReplicatedData of(Map<String, String> environment) {
        return new ReplicatedData(
                RunningCluster.databases(environment),
                DrbdResourceFiles.withUnmanaged(RunningCluster.volumes(environment)),
                RunningCluster.mirrors(environment),
                RunningCluster.backups(environment),
                RunningCluster.site(environment));
    }
}
