package io.aplomb.storage.backup;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The description from which a job is created. Immutable.
 *
 * @param source a {@link Source#label}
 * @param options the values by {@link JobOption#label}
 */
public record JobSpec(String name, String source, String destination, Map<String, String> options) {
    /** Copies the map. */
    public JobSpec {
        options = Collections.unmodifiableMap(new LinkedHashMap<>(options));
    }

    /** Returns a copy with more options set. */
    public JobSpec with(Map<String, String> more) {
        Map<String, String> all = new LinkedHashMap<>(options);
        all.putAll(more);
        return new JobSpec(name, source, destination, all);
    }
}
