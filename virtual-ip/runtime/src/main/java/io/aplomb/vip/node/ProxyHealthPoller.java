package io.aplomb.vip.node;

import io.aplomb.vip.vrrp.track.RiseFall;
import io.aplomb.vip.vrrp.track.TrackStatus;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loop that polls the proxy's health on its own thread until interrupted. At startup one failure
 * marks the proxy down; later it takes two consecutive failures.
 */
final class ProxyHealthPoller implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(ProxyHealthPoller.class);

    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /**
     * Longer than the proxy's own wait for its event loops, so that it can report what is wrong.
     */
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(1);

    private static final int RISE = 2;
    private static final int FALL = 2;

    private final ProxyHealthQuery query;
    private final RiseFall result;
    private final Consumer<TrackStatus> listener;

    /**
     * Creates the loop.
     *
     * @param known the status before a reload, or {@link TrackStatus#UNKNOWN}
     * @param listener notified of each change on this loop's thread
     */
    ProxyHealthPoller(ProxyHealthQuery query, TrackStatus known, Consumer<TrackStatus> listener) {
        this.query = query;
        this.result =
                known.equals(TrackStatus.UNKNOWN)
                        ? new RiseFall(RISE, FALL, false)
                        : RiseFall.resumed(RISE, FALL, known);
        this.listener = listener;
    }

    @Override
    public void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                long startNs = System.nanoTime();
                ProxyHealthQuery.Result response = query.run(LIMIT_NS);
                if (result.report(response.isUp())) {
                    LOG.info(
                            "the proxy at {} is {}: {}",
                            query.socket(),
                            response.isUp() ? "up" : "down",
                            response.text());
                    listener.accept(result.status());
                }
                long remainingNs = INTERVAL_NS - (System.nanoTime() - startNs);
                TimeUnit.NANOSECONDS.sleep(Math.max(0, remainingNs));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
