package io.aplomb.cluster.model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Immutable lease, heartbeat, self-fencing and watchdog settings, read from the cluster properties. The guarantee that no resource runs twice depends on these times; docs/internals/safety.md explains the effect of each. @param leaseMs {@code lease-time}: how long a voter's lease grant is valid @param marginMs {@code lease-margin}: extra wait after a lease expires @param beatMs {@code beat-interval}: time between two heartbeats on a link @param silenceMs {@code beat-silence}: time without a heartbeat after which a node is considered lost @param stopMarginMs {@code stop-margin}: time the lease watchdog has to stop all resources @param selfFencing {@code self-fencing}: what the lease watchdog does when that time is exceeded @param watchdogDevice {@code watchdog-device}; empty for none @param watchdogS {@code watchdog-timeout}: timeout of the watchdog device, in seconds @param gone {@code stonith-watchdog-timeout}: time after which a lost node is assumed to have been reset by its watchdog device; empty if the cluster does not rely on watchdog devices */
public record SafetySettings(
        int leaseMs,
        int marginMs,
        int beatMs,
        int silenceMs,
        int stopMarginMs,
        SelfFencing selfFencing,
        String watchdogDevice,
        int watchdogS,
        Optional<Long> gone) {

    /** Action of a node that fails to stop its resources in time. */
    public enum SelfFencing {
        /** Keeps trying to stop them. */
        NONE,
        /** Resets the machine. */
        RESET,
        /** Powers the machine off. */
        OFF
    }

    /** Parsed settings and the errors found in the properties. @param settings the settings, with the default in place of each invalid value, and all default lease and heartbeat times if those conflict with each other @param problems one message per error; empty if the properties are valid */
    public record Reading(SafetySettings settings, List<String> problems) {
        /** Copies the list. */
        public Reading {
            problems = List.copyOf(problems);
        }
    }

    /** The settings that apply when no property is set. */
    public static final SafetySettings DEFAULT =
            new SafetySettings(300, 50, 50, 200, 20_000, SelfFencing.NONE, "", 5, Optional.empty());

    /** Maximum {@code lease-time}, in milliseconds. */
    public static final int LONGEST_LEASE_MS = 30_000;

    /** Pacemaker's property for the time after which a lost node is assumed to have been reset by its watchdog device. */
    public static final String WATCHDOG_GONE = "stonith-watchdog-timeout";

    /** Names of the properties that this type reads. */
    public static final Set<String> NAMES =
            Set.of(
                    "lease-time",
                    "lease-margin",
                    "beat-interval",
                    "beat-silence",
                    "stop-margin",
                    "self-fencing",
                    "watchdog-device",
                    "watchdog-timeout",
                    WATCHDOG_GONE);

    private static final int SECOND_MS = 1_000;
    private static final int MINUTE_MS = 60_000;
    private static final int HOUR_MS = 3_600_000;

    /** Minimum heartbeats per {@code beat-silence}. With fewer, one lost heartbeat makes a node suspect. */
    private static final int BEATS_IN_SILENCE = 3;

    /** Minimum heartbeats per lease. One heartbeat requests a grant and the next returns it, so a grant is up to two intervals old on arrival. One more heartbeat may be lost, and the next must still arrive in time. */
    private static final int BEATS_IN_LEASE = 4;

    /** The margin must be at least the lease time divided by this, to tolerate differing clock rates. */
    private static final int CLOCKS = 100;

    /** Reads the settings from a CIB or from its configuration section. @param tree a {@code cib} or {@code configuration} element */
    public static Reading of(Element tree) {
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
    public static Reading of(Map<String, String> properties) {
        Reader in = new Reader(properties);
        SafetySettings read =
                new SafetySettings(
                        in.ms("lease-time", DEFAULT.leaseMs, 100, LONGEST_LEASE_MS),
                        in.ms("lease-margin", DEFAULT.marginMs, 20, 10 * MINUTE_MS),
                        in.ms("beat-interval", DEFAULT.beatMs, 10, 5 * SECOND_MS),
                        in.ms("beat-silence", DEFAULT.silenceMs, 50, 30 * SECOND_MS),
                        in.ms("stop-margin", DEFAULT.stopMarginMs, SECOND_MS, HOUR_MS),
                        in.selfFencing(),
                        in.device(),
                        in.ms(
                                        "watchdog-timeout",
                                        DEFAULT.watchdogS * SECOND_MS,
                                        SECOND_MS,
                                        10 * MINUTE_MS)
                                / SECOND_MS,
                        Optional.empty());
        if (in.problems.isEmpty()) {
            read.times(in.problems);
        }
        SafetySettings whole = read.withGone(in.gone(read));
        return new Reading(in.problems.isEmpty() ? whole : in.rest(whole), in.problems);
    }

    /** Adds a message for each pair of conflicting times. */
    private void times(List<String> problems) {
        if (silenceMs < BEATS_IN_SILENCE * beatMs) {
            problems.add(
                    "beat-silence (%s) must be at least three times beat-interval (%s)"
                            .formatted(Spans.text(silenceMs), Spans.text(beatMs)));
        }
        if (leaseMs < BEATS_IN_LEASE * beatMs) {
            problems.add(
                    "lease-time (%s) must be at least four times beat-interval (%s)"
                            .formatted(Spans.text(leaseMs), Spans.text(beatMs)));
        }
        if (leaseMs < silenceMs) {
            problems.add(
                    ("lease-time (%s) must not be shorter than beat-silence (%s), or nodes"
 + " stop their resources before another node takes them over")
                            .formatted(Spans.text(leaseMs), Spans.text(silenceMs)));
        }
        if (marginMs < leaseMs / CLOCKS) {
            problems.add(
                    ("lease-margin (%s) must be at least a hundredth of lease-time (%s),"
 + " to allow for clock drift")
                            .formatted(Spans.text(marginMs), Spans.text(leaseMs)));
        }
    }

    private SafetySettings withGone(Optional<Long> time) {
        return new SafetySettings(
                leaseMs,
                marginMs,
                beatMs,
                silenceMs,
                stopMarginMs,
                selfFencing,
                watchdogDevice,
                watchdogS,
                time);
    }

    /** Returns how long a resource may still be running on a node after its lease expired, in milliseconds. */
    public long overdueMs() {
        return stopMarginMs + (long) watchdogS * SECOND_MS;
    }

    /** Parses one set of properties and collects the errors. */
    private static final class Reader {
        private final Map<String, String> properties;
        private final List<String> problems = new ArrayList<>();

        Reader(Map<String, String> properties) {
            this.properties = properties;
        }

        private String word(String name) {
            return properties.getOrDefault(name, "").strip();
        }

        int ms(String name, int standard, int least, int most) {
            String word = word(name);
            if (word.isEmpty()) {
                return standard;
            }
            Optional<Long> ms = Spans.ms(word);
            if (ms.isEmpty() || ms.get() < least || ms.get() > most) {
                problems.add(
                        "'%s' is not a valid %s value, use %s to %s (e.g. %s)"
                                .formatted(
                                        word,
                                        name,
                                        Spans.text(least),
                                        Spans.text(most),
                                        Spans.text(standard)));
                return standard;
            }
            return Math.toIntExact(ms.get());
        }

        SelfFencing selfFencing() {
            String word = word("self-fencing");
            return switch (word) {
                case "", "none" -> SelfFencing.NONE;
                case "reset" -> SelfFencing.RESET;
                case "off" -> SelfFencing.OFF;
                default -> {
                    problems.add(
                            "'%s' is not a valid self-fencing value, use 'none', 'off', 'reset'"
                                    .formatted(word));
                    yield SelfFencing.NONE;
                }
            };
        }

        String device() {
            String word = word("watchdog-device");
            if (word.isEmpty() || word.startsWith("/")) {
                return word;
            }
            problems.add(
                    "'%s' is not a valid watchdog-device value, use the path of a device (e.g. /dev/watchdog0)"
                            .formatted(word));
            return "";
        }

        /** Parses {@code stonith-watchdog-timeout}. A negative value selects the minimum safe time plus one more watchdog timeout. */
        Optional<Long> gone(SafetySettings read) {
            String word = word(WATCHDOG_GONE);
            boolean automatic = word.matches("-\\d+[a-z]*");
            Optional<Long> ms = automatic ? Optional.of(-1L) : Spans.ms(word);
            if (word.isEmpty() || ms.filter(time -> time == 0).isPresent()) {
                return Optional.empty();
            }
            if (ms.isEmpty()) {
                problems.add(
                        "'%s' is not a valid %s value, use time interval (e.g. 1, 2s, 3m, 4h, ...)"
                                .formatted(word, WATCHDOG_GONE));
                return Optional.empty();
            }
            if (read.watchdogDevice.isEmpty()) {
                problems.add(
                        WATCHDOG_GONE
                                + " can only be unset or set to 0 while no watchdog is used: set"
                                + " watchdog-device, too (e.g. watchdog-device=/dev/watchdog0)");
                return Optional.empty();
            }
            if (automatic) {
                return Optional.of(read.overdueMs() + (long) read.watchdogS * SECOND_MS);
            }
            if (ms.get() <= read.overdueMs()) {
                problems.add(
                        ("%s (%s) must be longer than stop-margin and watchdog-timeout"
 + " together (%s): an isolated node may keep running resources for that"
 + " long")
                                .formatted(
                                        WATCHDOG_GONE,
                                        Spans.text(ms.get()),
                                        Spans.text(read.overdueMs())));
                return Optional.empty();
            }
            return ms;
        }

        /** Resets the lease and heartbeat times to their defaults if they conflict. */
        SafetySettings rest(SafetySettings read) {
            List<String> clashes = new ArrayList<>();
            read.times(clashes);
            return clashes.isEmpty()
                    ? read
                    : new SafetySettings(
                            DEFAULT.leaseMs,
                            DEFAULT.marginMs,
                            DEFAULT.beatMs,
                            DEFAULT.silenceMs,
                            read.stopMarginMs,
                            read.selfFencing,
                            read.watchdogDevice,
                            read.watchdogS,
                            read.gone);
        }
    }
}
