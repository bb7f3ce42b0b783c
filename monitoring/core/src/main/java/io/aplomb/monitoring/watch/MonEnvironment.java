package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.watch.PersistentServiceState.Status;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builder of the environment variables for monitors and alerts, matching Mon 1.3.6. */
final class MonEnvironment {

    private static final long SECOND_MS = 1000;

    private MonEnvironment() {}

    /** Returns the variables for a monitor. */
    static Map<String, String> ofMonitor(ServiceState state) {
        Map<String, String> all = common(state);
        if (state.service.dependencies().alerts().isPresent() && state.status != Status.UNTESTED) {
            all.put("MON_DEPEND_STATUS", state.dependenciesHold ? "1" : "0");
        }
        return all;
    }

    /**
     * Returns the variables for an alert.
     *
     * @param kind the alert type, such as {@code failure} or {@code up}
     * @param exit the monitor's exit status, or null if there is none
     */
    static Map<String, String> ofAlert(ServiceState state, String kind, @Nullable Integer exit) {
        Map<String, String> all = common(state);
        // Mon always leaves this variable empty, but scripts may test whether it is set.
        all.put("MON_FIRST_SUCCESS", "");
        if (exit != null) {
            all.put("MON_RETVAL", exit.toString());
        }
        all.put("MON_OPSTATUS", Integer.toString(state.status.number()));
        if (!state.acknowledged.isEmpty()) {
            all.put("MON_ACK", state.acknowledged);
        }
        all.put("MON_ALERTTYPE", kind);
        if (!state.intended.isEmpty()) {
            all.put("MON_TRAP_INTENDED", state.intended);
        }
        return all;
    }

    private static Map<String, String> common(ServiceState state) {
        Map<String, String> all = new LinkedHashMap<>(state.service.environment());
        all.put("MON_GROUP", state.service.name().group());
        all.put("MON_SERVICE", state.service.name().service());
        if (state.summary != null) {
            all.put("MON_LAST_SUMMARY", state.summary);
        }
        if (state.output != null) {
            all.put("MON_LAST_OUTPUT", state.output);
        }
        all.put("MON_LAST_FAILURE", seconds(state.lastFailureMs));
        if (state.status != Status.UNTESTED) {
            all.put("MON_FIRST_FAILURE", seconds(state.firstFailureMs));
        }
        all.put("MON_LAST_SUCCESS", seconds(state.lastSuccessMs));
        if (!state.service.description().isEmpty()) {
            all.put("MON_DESCRIPTION", state.service.description());
        }
        return all;
    }

    private static String seconds(long ms) {
        return Long.toString(ms / SECOND_MS);
    }
}
