package io.aplomb.monitoring.model;

import io.aplomb.base.SourcePosition;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Monitored service of a host group: a {@code service} block of mon.cf.
 *
 * @param position the position of its line
 * @param description free text; may be empty
 * @param environment variables for its monitor and alert programs
 * @param monitor the monitor program, or empty if the service only receives traps
 * @param schedule check intervals and trap timeouts
 * @param excludedHosts hosts that are not checked
 * @param allowEmptyGroup whether the monitor runs even if no host remains
 * @param excluded the period in which it is not checked
 * @param dependencies its dependencies
 * @param unackSummary whether a changed summary clears an acknowledgement
 * @param redistribute program that receives every result
 * @param periods the alert periods
 * @param objective its availability objective
 */
public record Service(
        ServiceName name,
        SourcePosition position,
        String description,
        Map<String, String> environment,
        Optional<Invocation> monitor,
        Schedule schedule,
        Set<String> excludedHosts,
        boolean allowEmptyGroup,
        TimePeriod excluded,
        Dependencies dependencies,
        boolean unackSummary,
        Optional<Invocation> redistribute,
        List<AlertPeriod> periods,
        Objective objective) {

    public Service {
        environment = Collections.unmodifiableMap(new LinkedHashMap<>(environment));
        excludedHosts = Set.copyOf(excludedHosts);
        periods = List.copyOf(periods);
    }

    /**
     * Program with its arguments.
     *
     * @param withHosts whether the group's hosts are appended as further arguments
     */
    public record Invocation(
            String program, List<String> arguments, boolean withHosts, SourcePosition position) {
        public Invocation {
            arguments = List.copyOf(arguments);
        }

        /** Returns the command line as written. */
        public String text() {
            return arguments.isEmpty() ? program : program + ' ' + String.join(" ", arguments);
        }
    }

    /**
     * Check intervals and trap timeouts of a service. A value of 0 means not set.
     *
     * @param intervalMs time between checks
     * @param failureIntervalMs time between checks while the service is failing
     * @param skewMs maximum random deviation from the interval
     * @param trapTimeoutMs time without a trap after which the service fails
     * @param trapDurationMs time after which a failure reported by a trap is cleared
     */
    public record Schedule(
            long intervalMs,
            long failureIntervalMs,
            long skewMs,
            long trapTimeoutMs,
            long trapDurationMs) {}

    /**
     * Dependencies of a service.
     *
     * @param alerts must be true for alerts to be sent
     * @param monitor must be true for the monitor to run
     * @param hosts services whose failing hosts are excluded from checks
     * @param memoryMs how long this service still counts as failing after it recovers
     */
    public record Dependencies(
            Optional<Dependency> alerts,
            Optional<Dependency> monitor,
            Optional<Dependency> hosts,
            long memoryMs) {
        /** No dependencies. */
        public static final Dependencies NONE =
                new Dependencies(Optional.empty(), Optional.empty(), Optional.empty(), 0);
    }

    /**
     * Availability objective of a service.
     *
     * @param layer the platform layer to which it belongs
     * @param target required fraction of uptime, below 1, or 0 for none
     * @param hosts number of hosts that must be up for the service to be available, or 0 for all
     */
    public record Objective(String layer, double target, int hosts) {}
}
