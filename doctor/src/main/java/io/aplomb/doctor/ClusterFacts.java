package io.aplomb.doctor;

import io.aplomb.api.platform.BackupStatus;
import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.api.platform.MirrorStatus;
import io.aplomb.api.platform.SiteStatus;
import io.aplomb.api.platform.VolumeStatus;
import io.aplomb.cluster.model.Element;
import io.aplomb.doctor.facts.HeartbeatStatus;
import io.aplomb.doctor.gather.DrbdResourceFiles;
import io.aplomb.doctor.gather.RunningCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The state of the cluster and of its data, as this machine's daemon reports it.
 *
 * @param cib empty if no node runs here
 */
record ClusterFacts(
        Optional<Element> cib,
        List<HeartbeatStatus> heartbeats,
        List<DatabaseStatus> databases,
        List<VolumeStatus> volumes,
        List<MirrorStatus> mirrors,
        List<BackupStatus> backups,
        Optional<SiteStatus> site) {
    /**
     * Asks the daemon that an environment locates. The lists are empty if none runs. The requests
     * are concurrent, because an isolated node waits for the cluster before it answers each.
     */
    static ClusterFacts of(Map<String, String> environment) {
        var cib = start(() -> RunningCluster.cib(environment));
        var heartbeats = start(() -> RunningCluster.heartbeats(environment));
        var databases = start(() -> RunningCluster.databases(environment));
        var volumes = start(() -> RunningCluster.volumes(environment));
        var mirrors = start(() -> RunningCluster.mirrors(environment));
        var backups = start(() -> RunningCluster.backups(environment));
        var site = start(() -> RunningCluster.site(environment));
        return new ClusterFacts(
                cib.join(),
                heartbeats.join(),
                databases.join(),
                DrbdResourceFiles.withUnmanaged(volumes.join()),
                mirrors.join(),
                backups.join(),
                site.join());
    }

    private static <T> CompletableFuture<T> start(Supplier<T> request) {
        return CompletableFuture.supplyAsync(request, Thread::startVirtualThread);
    }
}
