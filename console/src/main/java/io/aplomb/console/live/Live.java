package io.aplomb.console.live;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.aplomb.api.platform.Picture;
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

/** Polls the platform on behalf of all viewers: every second while a viewer is connected, otherwise every five seconds for the statistics. Changes are computed and serialized once for all viewers. Thread-safe. */
public final class Live implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(Live.class);

    private static final long WATCHED_MS = 1_000;
    private static final long INCIDENTS_MS = 5_000;

    /** Longer incidents appear only in the timeline, not as live events. */
    private static final Duration INCIDENTS_SINCE = Duration.ofHours(1);

    private static final Map<String, String> EVENT_STREAM =
            Map.of("Content-Type", "text/event-stream", "Cache-Control", "no-store");

    private static final Map<String, String> PACKED_STREAM =
            Map.of(
                    "Content-Type",
                    "text/event-stream",
                    "Cache-Control",
                    "no-store",
                    "Content-Encoding",
                    Gzip.NAME);

    private final Platform platform;
    private final Gson gson;
    private final Statistics statistics = new Statistics();
    private final Viewers viewers = new Viewers();
    private final Thread sampler;
    private final Thread incidents;
    private final ReentrantLock looking = new ReentrantLock();
    private @Nullable Look last;

    /** The snapshot last sent to viewers. Confined to the sampler thread. */
    private @Nullable JsonElement shown;

    private record Look(Picture picture, long takenNs) {}

    /** Starts the sampler. */
    public Live(Platform platform, Gson gson) {
        this.platform = platform;
        this.gson = gson;
        this.sampler = Thread.ofVirtual().name("console-sampler").start(this::samplePictures);
        this.incidents = Thread.ofVirtual().name("console-incidents").start(this::tellIncidents);
    }

    /** Returns the history for plots. */
    public Statistics statistics() {
        return statistics;
    }

    /** Returns a snapshot that is at most one second old. */
    public Picture picture() throws IOException {
        return picture(TimeUnit.MILLISECONDS.toNanos(WATCHED_MS));
    }

    /** Requests an immediate sample, so that viewers see the effect of an action without delay. */
    public void lookNow() {
        viewers.hurry();
    }

    /** Returns the cached snapshot or takes a new one. Concurrent callers share one platform query. */
    private Picture picture(long maxAgeNs) throws IOException {
        looking.lock();
        try {
            Look known = last;
            if (known != null && System.nanoTime() - known.takenNs() < maxAgeNs) {
                return known.picture();
            }
            Look now = new Look(platform.picture(), System.nanoTime());
            last = now;
            return now.picture();
        } finally {
            looking.unlock();
        }
    }

    /** Returns an event stream for a new viewer. @param allowed checked before each event; the stream ends when it returns false @param gzip whether to compress, which makes patches about ten times smaller */
    public Reply.Stream stream(BooleanSupplier allowed, boolean gzip) {
        return new Reply.Stream(
                gzip ? PACKED_STREAM : EVENT_STREAM,
                outlet -> {
                    Viewer viewer = new Viewer(allowed, gzip);
                    viewers.enter(viewer);
                    try {
                        viewer.serve(outlet);
                    } finally {
                        viewers.leave(viewer);
                    }
                });
    }

    private void samplePictures() {
        try {
            do {
                sample();
            } while (viewers.awaitDue(WATCHED_MS, Statistics.STEP_MS));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void sample() {
        try {
            Picture picture = picture(0);
            statistics.note(picture);
            JsonElement before = shown;
            JsonElement now = gson.toJsonTree(picture);
            shown = now;
            Event whole = new Event("platform", gson, () -> now);
            viewers.show(
                    whole,
                    before == null
                            ? whole
                            : new Event("patch", gson, () -> JsonPatch.between(before, now)));
        } catch (IOException unanswered) {
            LOG.debug("The platform does not respond.", unanswered);
        } catch (RuntimeException bug) {
            LOG.error("The console failed to sample the platform.", bug);
        }
    }

    private void tellIncidents() {
        IncidentNews news = new IncidentNews();
        try {
            while (viewers.awaitSomebody()) {
                tell(news);
                TimeUnit.MILLISECONDS.sleep(INCIDENTS_MS);
                if (!viewers.areThere()) {
                    news.pause();
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void tell(IncidentNews news) {
        try {
            for (JsonObject incident : news.since(platform.incidents(INCIDENTS_SINCE))) {
                viewers.tell(new Event("incident", gson, () -> incident));
            }
        } catch (IOException unanswered) {
            LOG.debug("The platform does not respond to the query for incidents.", unanswered);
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
