package io.aplomb.cluster.model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Immutable lease, heartbeat, self-fencing and watchdog settings, read from the cluster properties.
 * The guarantee that no resource runs twice depends on these times; docs/internals/safety.md
 * explains the effect of each.
 *
 * <p>The first four default to the times of the {@link TimingProfile}.
 *
 * @param leaseMs {@code lease-time}: how long a voter's lease grant is valid
 * @param marginMs {@code lease-margin}: extra wait after a lease expires
 * @param heartbeatMs {@code beat-interval}: time between two heartbeats on a link
 * @param silenceMs {@code beat-silence}: time without a heartbeat after which a node is considered
 *     lost
 * @param daemonTimeoutMs {@code daemon-timeout}: how long resources keep running on a node whose
 *     daemon cannot manage them
 * @param stopMarginMs {@code stop-margin}: time the lease watchdog has to stop all resources
 * @param selfFencing {@code self-fencing}: what the lease watchdog does when that time is exceeded
 * @param watchdogDevice {@code watchdog-device}; empty for none
 * @param watchdogS {@code watchdog-timeout}: timeout of the watchdog device, in seconds
 * @param stonithWatchdogTimeoutMs {@code stonith-watchdog-timeout}: time after which a lost node is
 *     assumed to have been reset by its watchdog device; empty if the cluster does not rely on
 *     watchdog devices
 */
public record SafetySettings(
        int leaseMs,
        int marginMs,
        int heartbeatMs,
        int silenceMs,
        int daemonTimeoutMs,
        int stopMarginMs,
        SelfFencing selfFencing,
        String watchdogDevice,
        int watchdogS,
        Optional<Long> stonithWatchdogTimeoutMs) {

    /** Action of a node that fails to stop its resources in time. */
    public enum SelfFencing {
        /** Keeps trying to stop them. */
        NONE,
        /** Resets the machine. */
        RESET,
        /** Powers the machine off. */
        OFF
    }

    /**
     * Parsed settings and the errors found in the properties.
     *
     * @param settings the settings, with the default in place of each invalid value, and the
     *     profile's lease and heartbeat times if those conflict with each other
     * @param problems one message per error; empty if the properties are valid
     */
    public record ParseResult(SafetySettings settings, List<String> problems) {
        /** Copies the list. */
        public ParseResult {
            problems = List.copyOf(problems);
        }
    }

    /** The settings that apply when no property is set. */
    public static final SafetySettings DEFAULT = of(Map.of()).settings();

    /** Maximum {@code lease-time}, in milliseconds. */
    public static final int MAX_LEASE_MS = 30_000;

    /**
     * Pacemaker's property for the time after which a lost node is assumed to have been reset by
     * its watchdog device.
     */
    public static final String STONITH_WATCHDOG_TIMEOUT = "stonith-watchdog-timeout";

    /** Names of the properties that this type reads. */
    public static final Set<String> NAMES =
            Set.of(
                    TimingProfile.PROPERTY,
                    "daemon-timeout",
                    "lease-time",
                    "lease-margin",
                    "beat-interval",
                    "beat-silence",
                    "stop-margin",
                    "self-fencing",
                    "watchdog-device",
                    "watchdog-timeout",
                    STONITH_WATCHDOG_TIMEOUT);

    private static final int SECOND_MS = 1_000;
    private static final int MINUTE_MS = 60_000;
    private static final int HOUR_MS = 3_600_000;
    private static final int DEFAULT_DAEMON_TIMEOUT_MS = 30_000;
    private static final int DEFAULT_STOP_MARGIN_MS = 20_000;
    private static final int DEFAULT_WATCHDOG_MS = 5_000;

    /**
     * Minimum heartbeats per {@code beat-silence}. With fewer, one lost heartbeat makes a node
     * suspect.
     */
    private static final int MIN_HEARTBEATS_PER_SILENCE = 3;

    /**
     * Minimum heartbeats per lease. One heartbeat requests a grant and the next returns it, so a
     * grant is up to two intervals old on arrival. One more heartbeat may be lost, and the next
     * must still arrive in time.
     */
    private static final int MIN_HEARTBEATS_PER_LEASE = 4;

    /**
     * The margin must be at least the lease time divided by this, to tolerate differing clock
     * rates.
     */
    private static final int CLOCK_DRIFT_DIVISOR = 100;

    /**
     * Reads the settings from a CIB or from its configuration section.
     *
     * @param tree a {@code cib} or {@code configuration} element
     */
    public static ParseResult of(Element tree) {
        Element configuration = tree.is("cib") ? tree.childOrEmpty("configuration") : tree;
        Map<String, String> properties = new LinkedHashMap<>();
        for (Element set :
                configuration.childOrEmpty("crm_config").children("cluster_property_set")) {
            for (Element pair : set.children("nvpair")) {
                properties.putIfAbsent(pair.attribute("name", ""), pair.attribute("value", ""));
            }
        }
        return of(properties);
    }

    /** Reads the settings from properties by name, ignoring unrelated properties. */
    public static ParseResult of(Map<String, String> properties) {
        Reader in = new Reader(properties);
        TimingProfile profile = in.profile();
        SafetySettings read =
                new SafetySettings(
                        in.ms("lease-time", profile.leaseMs, 100, MAX_LEASE_MS),
                        in.ms("lease-margin", profile.marginMs, 20, 10 * MINUTE_MS),
                        in.ms("beat-interval", profile.heartbeatMs, 10, 5 * SECOND_MS),
                        in.ms("beat-silence", profile.silenceMs, 50, 30 * SECOND_MS),
                        in.ms("daemon-timeout", DEFAULT_DAEMON_TIMEOUT_MS, 10 * SECOND_MS, HOUR_MS),
                        in.ms("stop-margin", DEFAULT_STOP_MARGIN_MS, SECOND_MS, HOUR_MS),
                        in.selfFencing(),
                        in.device(),
                        in.ms("watchdog-timeout", DEFAULT_WATCHDOG_MS, SECOND_MS, 10 * MINUTE_MS)
                                / SECOND_MS,
                        Optional.empty());
        if (in.problems.isEmpty()) {
            read.checkTimes(in.problems);
        }
        SafetySettings complete =
                read.withStonithWatchdogTimeout(in.stonithWatchdogTimeoutMs(read));
        return new ParseResult(
                in.problems.isEmpty() ? complete : complete.withConsistentTimes(profile),
                in.problems);
    }

    /** Adds a message for each pair of conflicting times. */
    private void checkTimes(List<String> problems) {
        if (silenceMs < MIN_HEARTBEATS_PER_SILENCE * heartbeatMs) {
            problems.add(
                    "beat-silence (%s) must be at least three times beat-interval (%s)"
                            .formatted(
                                    PropertyDurations.format(silenceMs),
                                    PropertyDurations.format(heartbeatMs)));
        }
        if (leaseMs < MIN_HEARTBEATS_PER_LEASE * heartbeatMs) {
            problems.add(
                    "lease-time (%s) must be at least four times beat-interval (%s)"
                            .formatted(
                                    PropertyDurations.format(leaseMs),
                                    PropertyDurations.format(heartbeatMs)));
        }
        if (leaseMs < silenceMs) {
            problems.add(
                    ("lease-time (%s) must not be shorter than beat-silence (%s), or nodes"
                                    + " stop their resources before another node takes them over")
                            .formatted(
                                    PropertyDurations.format(leaseMs),
                                    PropertyDurations.format(silenceMs)));
        }
        if (marginMs < leaseMs / CLOCK_DRIFT_DIVISOR) {
            problems.add(
                    ("lease-margin (%s) must be at least a hundredth of lease-time (%s),"
                                    + " to allow for clock drift")
                            .formatted(
                                    PropertyDurations.format(marginMs),
                                    PropertyDurations.format(leaseMs)));
        }
    }

    /** Resets the lease and heartbeat times to those of the profile if they conflict. */
    private SafetySettings withConsistentTimes(TimingProfile profile) {
        List<String> conflicts = new ArrayList<>();
        checkTimes(conflicts);
        return conflicts.isEmpty()
                ? this
                : new SafetySettings(
                        profile.leaseMs,
                        profile.marginMs,
                        profile.heartbeatMs,
                        profile.silenceMs,
                        daemonTimeoutMs,
                        stopMarginMs,
                        selfFencing,
                        watchdogDevice,
                        watchdogS,
                        stonithWatchdogTimeoutMs);
    }

    private SafetySettings withStonithWatchdogTimeout(Optional<Long> time) {
        return new SafetySettings(
                leaseMs,
                marginMs,
                heartbeatMs,
                silenceMs,
                daemonTimeoutMs,
                stopMarginMs,
                selfFencing,
                watchdogDevice,
                watchdogS,
                time);
    }

    /**
     * Returns how long a resource may still be running on a node after its lease expired, in
     * milliseconds.
     */
    public long maxOverrunMs() {
        return stopMarginMs + (long) watchdogS * SECOND_MS;
    }

    /** Parses one set of properties and collects the errors. */
    private static final class Reader {
        private final Map<String, String> properties;
        private final List<String> problems = new ArrayList<>();

        Reader(Map<String, String> properties) {
            this.properties = properties;
        }

        private String value(String name) {
            return properties.getOrDefault(name, "").strip();
        }

        int ms(String name, int defaultMs, int minMs, int maxMs) {
            String value = value(name);
            if (value.isEmpty()) {
                return defaultMs;
            }
            Optional<Long> ms = PropertyDurations.ms(value);
            if (ms.isEmpty() || ms.get() < minMs || ms.get() > maxMs) {
                problems.add(
                        "'%s' is not a valid %s value, use %s to %s (e.g. %s)"
                                .formatted(
                                        value,
                                        name,
                                        PropertyDurations.format(minMs),
                                        PropertyDurations.format(maxMs),
                                        PropertyDurations.format(defaultMs)));
                return defaultMs;
            }
            return Math.toIntExact(ms.get());
        }

        TimingProfile profile() {
            String value = value(TimingProfile.PROPERTY);
            Optional<TimingProfile> profile = TimingProfile.parse(value);
            if (profile.isEmpty() && !value.isEmpty()) {
                problems.add(
                        "'%s' is not a valid timing value, use 'default', 'fast', 'relaxed'"
                                .formatted(value));
            }
            return profile.orElse(TimingProfile.DEFAULT);
        }

        SelfFencing selfFencing() {
            String value = value("self-fencing");
            return switch (value) {
                case "", "none" -> SelfFencing.NONE;
                case "reset" -> SelfFencing.RESET;
                case "off" -> SelfFencing.OFF;
                default -> {
                    problems.add(
                            "'%s' is not a valid self-fencing value, use 'none', 'off', 'reset'"
                                    .formatted(value));
                    yield SelfFencing.NONE;
                }
            };
        }

        String device() {
            String value = value("watchdog-device");
            if (value.isEmpty() || value.startsWith("/")) {
                return value;
            }
            problems.add(
                    "'%s' is not a valid watchdog-device value, use the path of a device (e.g. /dev/watchdog0)"
                            .formatted(value));
            return "";
        }

        /**
         * Parses {@code stonith-watchdog-timeout}. A negative value selects the minimum safe time
         * plus one more watchdog timeout.
         */
        Optional<Long> stonithWatchdogTimeoutMs(SafetySettings read) {
            String value = value(STONITH_WATCHDOG_TIMEOUT);
            boolean automatic = value.matches("-\\d+[a-z]*");
            Optional<Long> ms = automatic ? Optional.of(-1L) : PropertyDurations.ms(value);
            if (value.isEmpty() || ms.filter(time -> time == 0).isPresent()) {
                return Optional.empty();
            }
            if (ms.isEmpty()) {
                problems.add(
                        "'%s' is not a valid %s value, use time interval (e.g. 1, 2s, 3m, 4h, ...)"
                                .formatted(value, STONITH_WATCHDOG_TIMEOUT));
                return Optional.empty();
            }
            if (read.watchdogDevice.isEmpty()) {
                problems.add(
                        STONITH_WATCHDOG_TIMEOUT
                                + " can only be unset or set to 0 while no watchdog is used: set"
                                + " watchdog-device, too (e.g. watchdog-device=/dev/watchdog0)");
                return Optional.empty();
            }
            if (automatic) {
                return Optional.of(read.maxOverrunMs() + (long) read.watchdogS * SECOND_MS);
            }
            if (ms.get() <= read.maxOverrunMs()) {
                problems.add(
                        ("%s (%s) must be longer than stop-margin and watchdog-timeout"
                                        + " together (%s): an isolated node may keep running resources for that"
                                        + " long")
                                .formatted(
                                        STONITH_WATCHDOG_TIMEOUT,
                                        PropertyDurations.format(ms.get()),
                                        PropertyDurations.format(read.maxOverrunMs())));
                return Optional.empty();
            }
            return ms;
        }
    }
}
