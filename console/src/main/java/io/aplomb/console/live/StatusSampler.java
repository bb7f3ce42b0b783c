package io.aplomb.console.live;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.console.backend.Platform;
import io.aplomb.console.http.Gzip;
import io.aplomb.console.http.Reply;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the platform on behalf of all viewers: every second while a viewer is connected, otherwise
 * every five seconds for the statistics. Changes are computed and serialized once for all viewers.
 * Thread-safe.
 */
public final class StatusSampler implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(StatusSampler.class);

    private static final long WATCHED_MS = 1_000;
    private static final long INCIDENTS_MS = 5_000;

    /** Longer incidents appear only in the timeline, not as live events. */
    private static final Duration INCIDENTS_SINCE = Duration.ofHours(1);

    private static final Map<String, String> EVENT_STREAM =
            Map.of("Content-Type", "text/event-stream", "Cache-Control", "no-store");

    private static final Map<String, String> GZIP_STREAM =
            Map.of(
                    "Content-Type",
                    "text/event-stream",
                    "Cache-Control",
                    "no-store",
                    "Content-Encoding",
                    Gzip.NAME);

    private final Platform platform;
    private final Gson gson;
    private final TrafficHistory statistics = new TrafficHistory();
    private final Viewers viewers = new Viewers();
    private final Thread sampler;
    private final Thread incidents;
    private final ReentrantLock queryLock = new ReentrantLock();
    private @Nullable Sample last;

    /** The snapshot last sent to viewers. Confined to the sampler thread. */
    private @Nullable JsonElement published;

    private record Sample(PlatformSnapshot snapshot, long takenNs) {}

    /** Starts the sampler. */
    public StatusSampler(Platform platform, Gson gson) {
        this.platform = platform;
        this.gson = gson;
        this.sampler = Thread.ofVirtual().name("console-sampler").start(this::sampleLoop);
        this.incidents = Thread.ofVirtual().name("console-incidents").start(this::incidentLoop);
    }

    /** Returns the history for plots. */
    public TrafficHistory statistics() {
        return statistics;
    }

    /** Returns a snapshot that is at most one second old. */
    public PlatformSnapshot snapshot() throws IOException {
        return snapshot(TimeUnit.MILLISECONDS.toNanos(WATCHED_MS));
    }

    /** Requests an immediate sample, so that viewers see the effect of an action without delay. */
    public void sampleNow() {
        viewers.requestSample();
    }

    /**
     * Returns the cached snapshot or takes a new one. Concurrent callers share one platform query.
     */
    private PlatformSnapshot snapshot(long maxAgeNs) throws IOException {
        queryLock.lock();
        try {
            Sample known = last;
            if (known != null && System.nanoTime() - known.takenNs() < maxAgeNs) {
                return known.snapshot();
            }
            Sample now = new Sample(platform.snapshot(), System.nanoTime());
            last = now;
            return now.snapshot();
        } finally {
            queryLock.unlock();
        }
    }

    /**
     * Returns an event stream for a new viewer.
     *
     * @param allowed checked before each event; the stream ends when it returns false
     * @param gzip whether to compress, which makes patches about ten times smaller
     */
    public Reply.Stream stream(BooleanSupplier allowed, boolean gzip) {
        return new Reply.Stream(
                gzip ? GZIP_STREAM : EVENT_STREAM,
                sink -> {
                    Viewer viewer = new Viewer(allowed, gzip);
                    viewers.add(viewer);
                    try {
                        viewer.serve(sink);
                    } finally {
                        viewers.remove(viewer);
                    }
                });
    }

    private void sampleLoop() {
        try {
            do {
                sample();
            } while (viewers.awaitDue(WATCHED_MS, TrafficHistory.STEP_MS));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void sample() {
        try {
            PlatformSnapshot snapshot = snapshot(0);
            statistics.record(snapshot);
            JsonElement before = published;
            JsonElement now = gson.toJsonTree(PlatformView.of(snapshot));
            published = now;
            ServerSentEvent whole = new ServerSentEvent("platform", gson, () -> now);
            viewers.publish(
                    whole,
                    before == null
                            ? whole
                            : new ServerSentEvent(
                                    "patch", gson, () -> JsonPatch.between(before, now)));
        } catch (IOException unavailable) {
            LOG.debug("The platform does not respond.", unavailable);
        } catch (RuntimeException bug) {
            LOG.error("The console failed to sample the platform.", bug);
        }
    }

    private void incidentLoop() {
        IncidentTracker tracker = new IncidentTracker();
        try {
            while (viewers.awaitViewer()) {
                publishIncidents(tracker);
                TimeUnit.MILLISECONDS.sleep(INCIDENTS_MS);
                if (!viewers.hasViewers()) {
                    tracker.pause();
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void publishIncidents(IncidentTracker tracker) {
        try {
            for (JsonObject incident : tracker.changed(platform.incidents(INCIDENTS_SINCE))) {
                viewers.broadcast(new ServerSentEvent("incident", gson, () -> incident));
            }
        } catch (IOException unavailable) {
            LOG.debug("The platform does not respond to the query for incidents.", unavailable);
        } catch (RuntimeException bug) {
            LOG.error("The console could not read the platform's incidents.", bug);
        }
    }

    @Override
    public void close() {
        viewers.close();
        sampler.interrupt();
        incidents.interrupt();
    }
}
