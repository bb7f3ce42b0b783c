package io.aplomb.cluster.schedule;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The notifications around one task of a clone, as four pseudo-actions: pre-notify, pre-notify
 * confirmed, post-notify and post-notify confirmed.
 */
final class Notification {
    final String task;
    @Nullable Action before;
    @Nullable Action beforeDone;
    @Nullable Action after;
    @Nullable Action afterDone;

    /** The number of instances that perform each task. */
    final Map<String, Integer> instanceCounts = new LinkedHashMap<>();

    Notification(String task) {
        this.task = task;
    }

    boolean anyInstancePerforms(String wanted) {
        return instanceCounts.getOrDefault(wanted, 0) > 0;
    }
}
