package io.aplomb.storage.volume.node;

import io.aplomb.host.process.SystemdNotifier;
import io.aplomb.host.time.SystemClock;
import io.aplomb.storage.volume.Safety;
import io.aplomb.storage.volume.Volume;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The wait of a daemon that is to stop, until the other servers have the changes that only this
 * machine's bricks have. It does not wait for a server that is off, or for heals that cannot end.
 */
record Handover(VolumeStore store) {
    /** systemd forces a shutdown after 30 minutes, and the resources have yet to stop. */
    private static final Duration LIMIT = Duration.ofMinutes(25);

    /** The unit's {@code TimeoutStopSec}, which the resources must still have after the wait. */
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(3);

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Logger LOG = LoggerFactory.getLogger(Handover.class);

    void await() {
        long deadlineMs = SystemClock.nowMs() + LIMIT.toMillis();
        String logged = "";
        // Without a quorum, the reports do not change any more.
        while (SystemClock.nowMs() < deadlineMs && store.node().view().hasQuorum()) {
            List<String> waiting =
                    store.all().stream().filter(this::isHealing).map(Volume::name).toList();
            if (waiting.isEmpty()) {
                return;
            }
            String status =
                    "waiting for a heal, because this machine has the only good copy of volume "
                            + String.join(", ", waiting);
            if (!status.equals(logged)) {
                LOG.info("{}", status);
                logged = status;
            }
            new SystemdNotifier(System.getenv()).delayStop(status, STOP_TIMEOUT);
            try {
                Thread.sleep(INTERVAL);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private boolean isHealing(Volume volume) {
        return Safety.mustAwaitHeal(store.reachable(volume), store.node().self());
    }
}
