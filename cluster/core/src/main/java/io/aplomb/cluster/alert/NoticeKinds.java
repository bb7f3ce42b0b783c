package io.aplomb.cluster.alert;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The urgency of each kind of {@link AlertEvent.ResourceNotice}. A kind that is not listed is a
 * warning: it needs a person, but not at once.
 */
final class NoticeKinds {
    /** The kinds that end an alarm, with the kind of that alarm. */
    private static final Map<String, String> RECOVERIES =
            Map.ofEntries(
                    Map.entry("brick-has-space", "brick-full"),
                    Map.entry("entry-up", "entry-down"),
                    Map.entry("database-up", "database-down"),
                    Map.entry("files-up", "files-down"),
                    Map.entry("application-up", "application-down"),
                    Map.entry("entry-restored", "entry-impaired"),
                    Map.entry("instance-returned", "instance-removed"),
                    Map.entry("instance-stable", "instance-failed"),
                    Map.entry("worker-up", "worker-down"),
                    Map.entry("job-works", "job-failing"),
                    Map.entry("page-works", "page-failing"),
                    Map.entry("pages-prompt", "pages-slow"),
                    Map.entry("disk-has-space", "disk-full-soon"));

    /** The alarms that no recovery follows. */
    private static final Set<String> SINGLE_ALARMS =
            Set.of("site-both-wrote", "split-brain", "maintenance-failed");

    /** The kinds that report an improvement, or work whose author sees its result. */
    private static final Set<String> ROUTINE =
            Set.of(
                    "test",
                    "released",
                    "release-failed",
                    "instance-healthy",
                    "maintenance-started",
                    "maintenance-ended",
                    "switchover",
                    "serving",
                    "protected",
                    "brick-up",
                    "copy-current",
                    "healed",
                    "mirror-resumed",
                    "mirror-caught-up",
                    "mirror-switchover",
                    "site-handed-over",
                    "site-granted",
                    "site-active",
                    "site-reachable",
                    "site-caught-up",
                    "backup-current",
                    "backup-archive-resumed");

    private NoticeKinds() {}

    /** Returns whether a kind needs a person at once. */
    static boolean isAlarm(String kind) {
        return RECOVERIES.containsValue(kind) || SINGLE_ALARMS.contains(kind);
    }

    static boolean isRecovery(String kind) {
        return RECOVERIES.containsKey(kind);
    }

    /** Returns the alarm or the warning that a kind begins or ends. */
    static Optional<String> problem(String kind) {
        return ROUTINE.contains(kind)
                ? Optional.empty()
                : Optional.of(RECOVERIES.getOrDefault(kind, kind));
    }

    /**
     * Returns whether each node has this problem separately. The copies of a volume fill together.
     */
    static boolean isOfNode(String problem) {
        return !problem.equals("brick-full");
    }
}
