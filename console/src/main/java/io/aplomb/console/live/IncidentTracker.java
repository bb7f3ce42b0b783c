package io.aplomb.console.live;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Detects the incidents that have ended since the previous poll, and those of which more is known,
 * such as their effect on clients. Not thread-safe.
 */
final class IncidentTracker {
    /** The incidents of the previous poll; null before the first. */
    private @Nullable Set<JsonElement> known;

    /**
     * Returns the ended incidents that are new or have changed, oldest first. The first poll
     * returns none, because a new viewer fetches the timeline itself.
     *
     * @param incidents the platform's JSON array, newest first
     */
    List<JsonObject> changed(String incidents) {
        List<JsonElement> all = JsonParser.parseString(incidents).getAsJsonArray().asList();
        Set<JsonElement> before = known;
        known = new HashSet<>(all);
        return all.reversed().stream()
                .filter(each -> before != null && !before.contains(each))
                .map(JsonElement::getAsJsonObject)
                .filter(each -> !each.get("goesOn").getAsBoolean())
                .toList();
    }

    /** Makes the next poll count as the first; called when the last viewer has left. */
    void pause() {
        known = null;
    }
}
