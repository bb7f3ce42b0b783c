package io.aplomb.console.live;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Detects the incidents that have ended since the previous poll. An incident is identified by its
 * start time, which may shift slightly as clock alignment improves. Not thread-safe.
 */
final class IncidentTracker {

    private static final long START_TOLERANCE_MS = 1_000;

    private boolean polled;
    private long lastReportedMs;

    /**
     * Returns the newly ended incidents, oldest first. The first poll returns none, because a new
     * viewer fetches the timeline itself.
     *
     * @param incidents the platform's JSON array, newest first
     */
    List<JsonObject> newlyEnded(String incidents) {
        List<JsonObject> ended = new ArrayList<>();
        long newestMs = lastReportedMs;
        for (JsonElement element : JsonParser.parseString(incidents).getAsJsonArray()) {
            JsonObject incident = element.getAsJsonObject();
            if (incident.get("goesOn").getAsBoolean()) {
                continue;
            }
            long startMs = Instant.parse(incident.get("begin").getAsString()).toEpochMilli();
            if (polled && startMs > lastReportedMs + START_TOLERANCE_MS) {
                ended.addFirst(incident);
            }
            newestMs = Math.max(newestMs, startMs);
        }
        lastReportedMs = newestMs;
        polled = true;
        return ended;
    }

    /** Makes the next poll count as the first; called when the last viewer has left. */
    void pause() {
        polled = false;
    }
}
