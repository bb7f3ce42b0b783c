package io.aplomb.monitoring.model;

import io.aplomb.base.SourcePosition;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Something that hosts of a group do for others, and that is looked after.
 *
 * @param position of its line
 * @param description for people; may be empty
 * @param environment for its monitor and its alerts
 * @param monitor what asks; empty for a service that only hears of itself by traps
 * @param rhythm how often
 * @param excludedHosts that are not asked
 * @param allowEmptyGroup whether it is asked when no host is left
 * @param excluded when it is not asked
 * @param needs on what it depends
 * @param unackSummary whether somebody who looks after it is alerted again when the summary changes
 * @param redistribute told each result
 * @param periods when whom to alert
 * @param objective what is expected of it
 */
public record Service(
        ServiceName name,
        SourcePosition position,
        String description,
        Map<String, String> environment,
        Optional<Invocation> monitor,
        Rhythm rhythm,
        Set<String> excludedHosts,
        boolean allowEmptyGroup,
        TimePeriod excluded,
        Needs needs,
        boolean unackSummary,
        Optional<Invocation> redistribute,
        List<AlertPeriod> periods,
        Objective objective) {

    /** Keeps copies. */
    public Service {
        environment = Collections.unmodifiableMap(new LinkedHashMap<>(environment));
        excludedHosts = Set.copyOf(excludedHosts);
        periods = List.copyOf(periods);
    }

    /**
     * A program with its words.
     *
     * @param withHosts whether the hosts of the group are further words
     */
    public record Invocation(
            String program, List<String> words, boolean withHosts, SourcePosition position) {
        /** Keeps a copy. */
        public Invocation {
            words = List.copyOf(words);
        }

        /** As it is written. */
        public String text() {
            return words.isEmpty() ? program : program + ' ' + String.join(" ", words);
        }
    }

    /**
     * How often a service is asked or heard of; 0 where a time is not set.
     *
     * @param intervalMs from one question to the next
     * @param failureIntervalMs the same while it fails
     * @param skewMs by which the interval is made longer or shorter at random
     * @param trapTimeoutMs after which silence is a failure
     * @param trapDurationMs after which a failure told by a trap is over
     */
    public record Rhythm(
            long intervalMs,
            long failureIntervalMs,
            long skewMs,
            long trapTimeoutMs,
            long trapDurationMs) {}

    /**
     * On what a service depends.
     *
     * @param alerts without which nobody is alerted
     * @param monitor without which it is not asked
     * @param hosts whose failing hosts are not asked
     * @param memoryMs for how long this service counts as failing after it is well again
     */
    public record Needs(
            Optional<Dependency> alerts,
            Optional<Dependency> monitor,
            Optional<Dependency> hosts,
            long memoryMs) {
        /** On nothing. */
        public static final Needs NOTHING =
                new Needs(Optional.empty(), Optional.empty(), Optional.empty(), 0);
    }

    /**
     * What is expected of a service.
     *
     * @param layer of the platform that it belongs to
     * @param target share of the time in which it is to be there, below 1; 0 for none
     * @param hosts how many of its hosts must do well for it to be there; 0 for all
     */
    public record Objective(String layer, double target, int hosts) {}
}
