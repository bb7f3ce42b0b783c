package io.aplomb.console.live;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Detects the incidents that have ended since the previous poll. An incident is identified by its start time, which may shift slightly as clock alignment improves. Not thread-safe. */
final class IncidentNews {

    private static final long SAME_MS = 1_000;

    private boolean looked;
    private long toldMs;

    /** Returns the newly ended incidents, oldest first. The first poll returns none, because a new viewer fetches the timeline itself. @param incidents the platform's JSON array, newest first */
    List<JsonObject> since(String incidents) {
        List<JsonObject> news = new ArrayList<>();
        long newestMs = toldMs;
        for (JsonElement element : JsonParser.parseString(incidents).getAsJsonArray()) {
            JsonObject incident = element.getAsJsonObject();
            if (incident.get("goesOn").getAsBoolean()) {
                continue;
            }
            long beginMs = Instant.parse(incident.get("begin").getAsString()).toEpochMilli();
            if (looked && beginMs > toldMs + SAME_MS) {
                news.addFirst(incident);
            }
            newestMs = Math.max(newestMs, beginMs);
        }
        toldMs = newestMs;
        looked = true;
        return news;
    }

    /** Makes the next poll count as the first; called when the last viewer has left. */
    void pause() {
        looked = false;
    }
}
