package io.aplomb.cluster.fence;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** An action that the fencer asks its caller to perform. */
public sealed interface FenceEffect {

    /** Requests an agent's metadata. The caller replies with {@link FenceInput.Described}. */
    record Describe(String agent) implements FenceEffect {}

    /**
     * Runs an agent. The caller replies with {@link FenceInput.Ended} unless the run is aborted.
     */
    record Run(long run, String device, String agent, Map<String, String> arguments, long timeoutMs)
            implements FenceEffect {
        public Run {
            arguments = Collections.unmodifiableMap(new LinkedHashMap<>(arguments));
        }
    }

    /** Aborts a run whose result is no longer needed. */
    record Abort(long run) implements FenceEffect {}

    /**
     * Reports that a fencing request finished.
     *
     * @param devices the devices that fenced the node, {@code human} for a manual confirmation, or
     *     empty on failure
     * @param reason the reason for the failure; empty on success
     */
    record Finished(FenceRequest request, boolean succeeded, String devices, String reason)
            implements FenceEffect {}

    /** Reports the result of monitoring a device. */
    record MonitorFinished(String id, FenceAgentResult result) implements FenceEffect {}
}
