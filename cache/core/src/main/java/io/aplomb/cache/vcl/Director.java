package io.aplomb.cache.vcl;

import org.jspecify.annotations.Nullable;

/**
 * A value of type BACKEND: a backend, or a rule that selects one. Its text form is its name.
 * Thread-safe.
 */
interface Director {
    /** Returns the backend for this task, or null if there is no healthy one to select. */
    @Nullable Backend resolve(Task task);

    boolean isHealthy(Task task);

    /**
     * Returns the time since the epoch at which {@link #isHealthy} last gave another answer, or 0.
     */
    default long healthChangedMs() {
        return 0;
    }
}
