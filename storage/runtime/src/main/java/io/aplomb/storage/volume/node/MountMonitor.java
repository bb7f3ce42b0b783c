package io.aplomb.storage.volume.node;

import io.aplomb.host.time.SystemClock;
import io.aplomb.linux.ChildProcess;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.Processes;
import io.aplomb.linux.RunningProcess;
import io.aplomb.storage.gluster.MountPoint;
import io.aplomb.storage.volume.Volume;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The supervision of a mount's client. Killing a client that hangs releases its locks, for which
 * the other machines wait, and makes the cluster recover the mount. Not thread-safe.
 */
final class MountMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(MountMonitor.class);

    /** Accesses fail for a moment when a new client fails, so that must be rare. */
    private static final long RETRY_MS = 600_000;

    private final MountPoint point;
    private final HangDetector detector;

    /** The client at the last check. Finding it takes a search of all processes. */
    private @Nullable RunningProcess client;

    private long nextCoverMs = SystemClock.nowMs();

    MountMonitor(MountPoint point) {
        this.point = point;
        this.detector = new HangDetector(point::ping);
    }

    /**
     * Mounts the volume again, over the present mount, if that has other options. Call it after
     * {@link #killIfHung}.
     */
    void coverIfOutdated(Volume volume, boolean cached) throws IOException, InterruptedException {
        if (client == null
                || SystemClock.nowMs() < nextCoverMs
                || !point.isOutdated(client, cached)
                || !point.isMounted(volume.name())) {
            return;
        }
        LOG.info("mounting {} again, with other options", point.directory());
        client = null;
        nextCoverMs = SystemClock.nowMs() + RETRY_MS;
        point.mount(volume.name(), volume.hosts(), cached);
        nextCoverMs = SystemClock.nowMs();
    }

    /** Kills the client if it hangs. Call it once a second. */
    void killIfHung() throws IOException {
        if (client == null || !ProcessTable.find(client.pid()).equals(Optional.of(client))) {
            client = point.client().orElse(null);
        }
        if (client == null || !detector.hangs(client)) {
            return;
        }
        LOG.warn("killing the Gluster client of {}, which does not respond", point.directory());
        Processes.signal(client.pid(), ChildProcess.SIGKILL);
    }
}
