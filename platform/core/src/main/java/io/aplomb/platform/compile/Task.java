package io.aplomb.platform.compile;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A command of an application that {@code apply} runs to its end on a machine. Immutable.
 *
 * @param name {@code build}, {@code release} or {@code mask}
 * @param parameters those of {@code aplomb:Process}
 */
public record Task(String application, String name, Map<String, String> parameters) {
    /** Sorts and copies the map. */
    public Task {
        parameters = Collections.unmodifiableMap(new TreeMap<>(parameters));
    }

    /** Returns a name that no other task and no resource of the platform has. */
    public String id() {
        return application + "." + name;
    }

    /** Returns the value of a parameter, or an empty text. */
    public String parameter(String key) {
        return parameters.getOrDefault(key, "");
    }
}
