package io.aplomb.doctor.check;

import io.aplomb.doctor.facts.Lookup;
import io.aplomb.doctor.facts.NodeSummary;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/** Checks for inconsistencies between machines. */
public final class PlatformChecks {
    /**
     * Beyond this skew, logs are hard to correlate, and caches and cookies expire at the wrong
     * time.
     */
    private static final long MAX_CLOCK_SKEW_MS = 1_000;

    private PlatformChecks() {}

    /**
     * Compares another machine with this one. The problems are attributed to the other machine.
     *
     * @param askedMs the local time of the request
     * @param receivedMs the local time of the response
     */
    public static List<DetectedProblem> compare(
            NodeSummary here, NodeSummary other, long askedMs, long receivedMs) {
        List<DetectedProblem> found = new ArrayList<>();
        long aheadMs = aheadMs(other, askedMs + other.tookMs(), receivedMs);
        if (Math.abs(aheadMs) > MAX_CLOCK_SKEW_MS) {
            found.add(
                    DetectedProblem.of(
                            Problem.CLOCK_DIFFERS,
                            "time",
                            (aheadMs > 0 ? "+" : "-") + seconds(Math.abs(aheadMs)),
                            "other",
                            here.machine()));
        }
        if (!other.zone().equals(here.zone())) {
            found.add(
                    DetectedProblem.of(
                            Problem.TIME_ZONE_DIFFERS,
                            "zone",
                            other.zone(),
                            "otherZone",
                            here.zone(),
                            "other",
                            here.machine()));
        }
        if (!other.version().equals(here.version())) {
            found.add(
                    DetectedProblem.of(
                            Problem.VERSION_DIFFERS,
                            "version",
                            other.version(),
                            "otherVersion",
                            here.version(),
                            "other",
                            here.machine()));
        }
        for (Lookup there : other.names()) {
            for (Lookup own : here.names()) {
                if (there.name().equals(own.name()) && differ(own, there)) {
                    found.add(
                            DetectedProblem.of(
                                    Problem.NAMES_DIFFER,
                                    "name",
                                    own.name(),
                                    "addresses",
                                    String.join(", ", there.addresses()),
                                    "otherAddresses",
                                    String.join(", ", own.addresses()),
                                    "other",
                                    here.machine()));
                }
            }
        }
        return found;
    }

    /** Returns the smallest clock offset that is consistent with the round-trip time. */
    private static long aheadMs(NodeSummary other, long earliestMs, long latestMs) {
        return Math.max(0, other.atMs() - latestMs) + Math.min(0, other.atMs() - earliestMs);
    }

    /**
     * Returns whether two lookups disagree. Loopback results are ignored, since the machine
     * concerned reports them itself.
     */
    private static boolean differ(Lookup here, Lookup there) {
        return !here.addresses().isEmpty()
                && !there.addresses().isEmpty()
                && !isLoopback(here)
                && !isLoopback(there)
                && !new HashSet<>(here.addresses()).equals(new HashSet<>(there.addresses()));
    }

    private static boolean isLoopback(Lookup lookup) {
        return lookup.addresses().stream()
                .allMatch(each -> each.startsWith("127.") || each.equals("::1"));
    }

    private static String seconds(long ms) {
        return ms / 1000 + "." + ms / 100 % 10 + " s";
    }
}
