package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.watch.Remembered.Status;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builder of the environment variables for monitors and alerts, matching Mon 1.3.6. */
final class Variables {

    private static final long SECOND_MS = 1000;

    private Variables() {}

    /** Returns the variables for a monitor. */
    static Map<String, String> ofMonitor(Live live) {
        Map<String, String> all = common(live);
        if (live.service.needs().alerts().isPresent() && live.status != Status.UNTESTED) {
            all.put("MON_DEPEND_STATUS", live.dependenciesHold ? "1" : "0");
        }
        return all;
    }

    /** Returns the variables for an alert. @param kind the alert type, such as {@code failure} or {@code up} @param exit the monitor's exit status, or null if there is none */
    static Map<String, String> ofAlert(Live live, String kind, @Nullable Integer exit) {
        Map<String, String> all = common(live);
        // Mon always leaves this variable empty, but scripts may test whether it is set.
        all.put("MON_FIRST_SUCCESS", "");
        if (exit != null) {
            all.put("MON_RETVAL", exit.toString());
        }
        all.put("MON_OPSTATUS", Integer.toString(live.status.number()));
        if (!live.acknowledged.isEmpty()) {
            all.put("MON_ACK", live.acknowledged);
        }
        all.put("MON_ALERTTYPE", kind);
        if (!live.intended.isEmpty()) {
            all.put("MON_TRAP_INTENDED", live.intended);
        }
        return all;
    }

    private static Map<String, String> common(Live live) {
        Map<String, String> all = new LinkedHashMap<>(live.service.environment());
        all.put("MON_GROUP", live.service.name().group());
        all.put("MON_SERVICE", live.service.name().service());
        if (live.summary != null) {
            all.put("MON_LAST_SUMMARY", live.summary);
        }
        if (live.output != null) {
            all.put("MON_LAST_OUTPUT", live.output);
        }
        all.put("MON_LAST_FAILURE", seconds(live.lastFailureMs));
        if (live.status != Status.UNTESTED) {
            all.put("MON_FIRST_FAILURE", seconds(live.firstFailureMs));
        }
        all.put("MON_LAST_SUCCESS", seconds(live.lastSuccessMs));
        if (!live.service.description().isEmpty()) {
            all.put("MON_DESCRIPTION", live.service.description());
        }
        return all;
    }

    private static String seconds(long ms) {
        return Long.toString(ms / SECOND_MS);
    }
}
