package io.aplomb.cache.vcl;

import java.util.Locale;

/**
 * A timeout of a fetch. A value set by VCL overrides the backend's, which overrides the parameter.
 */
enum FetchTimeout {
    CONNECT,
    FIRST_BYTE,
    BETWEEN_BYTES;

    private final String parameter = name().toLowerCase(Locale.ROOT) + "_timeout";

    /** Returns the name of the parameter, which is also that of the variable in {@code bereq}. */
    String parameter() {
        return parameter;
    }

    /** Returns the value that VCL set, in milliseconds, or a negative number. */
    long get(Task task) {
        return switch (this) {
            case CONNECT -> task.connectMs;
            case FIRST_BYTE -> task.firstByteMs;
            case BETWEEN_BYTES -> task.betweenBytesMs;
        };
    }

    void set(Task task, long timeoutMs) {
        switch (this) {
            case CONNECT -> task.connectMs = timeoutMs;
            case FIRST_BYTE -> task.firstByteMs = timeoutMs;
            case BETWEEN_BYTES -> task.betweenBytesMs = timeoutMs;
        }
    }

    /**
     * Returns the timeout in milliseconds, or -1 for a backend that has the balancer's timeouts.
     */
    long forFetch(Task task, BackendSpec spec) {
        if (get(task) > 0) {
            return get(task);
        }
        long declaredMs =
                switch (this) {
                    case CONNECT -> spec.timeouts().connectMs();
                    case FIRST_BYTE -> spec.timeouts().firstByteMs();
                    case BETWEEN_BYTES -> spec.timeouts().betweenBytesMs();
                };
        return declaredMs > 0 || spec.host() == null
                ? declaredMs
                : task.host().parameters().durationMs(parameter);
    }
}
