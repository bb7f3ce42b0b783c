package io.aplomb.cluster.schedule;

import io.aplomb.base.time.Intervals;
import io.aplomb.cluster.model.Element;
import org.jspecify.annotations.Nullable;

/** Lookup of a resource's configured operations. */
final class Operations {
    private Operations() {}

    /**
     * Returns the operation with the given key, or null. A configured {@code migrate} operation
     * applies to both migrate_to and migrate_from.
     */
    static @Nullable Element find(
            Primitive resource, String key, String task, long intervalMs, boolean includeDisabled) {
        Element found = exact(resource, task, intervalMs, includeDisabled);
        if (found != null) {
            return found;
        }
        if (key.contains(Task.MIGRATE_TO) || key.contains(Task.MIGRATE_FROM)) {
            return exact(resource, "migrate", 0, includeDisabled);
        }
        return key.contains("_notify_") ? exact(resource, Task.NOTIFY, 0, includeDisabled) : null;
    }

    static @Nullable Element exact(
            Primitive resource, String task, long intervalMs, boolean includeDisabled) {
        for (Element op : resource.operations) {
            if (op.attribute("name", "").equals(task)
                    && Intervals.millis(op.attribute("interval")) == intervalMs
                    && (includeDisabled || isEnabled(op))) {
                return op;
            }
        }
        return null;
    }

    static boolean isEnabled(Element op) {
        return Settings.isTrue(op.attribute("enabled"), true);
    }
}
