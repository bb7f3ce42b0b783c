package io.aplomb.cluster.controller;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The committed cluster version, which determines the commands that may be applied. It is the
 * highest version that all members have supported at the same time, and it never falls. Immutable.
 *
 * @param number the version, from {@link #FIRST}
 * @param announced the range that each member last announced, by name. A member that has not
 *     announced one is absent, and keeps the version from rising
 */
public record ClusterVersion(int number, Map<String, VersionRange> announced) {
    /** The version with which every cluster starts. */
    public static final int FIRST = 1;

    /** The version that adds routes, documents and secrets. */
    public static final int SHARED_STATE = 2;

    /** The version that stores a platform's network policy as protobuf. */
    public static final int PROTOBUF_POLICY = 4;

    /** The version that adds kinds of alarms, and the kinds of a database server's problems. */
    public static final int PROBLEM_KINDS = 5;

    /** The version from which every node can restore a backup that zstd has compressed. */
    public static final int COMPRESSED_DUMPS = PROBLEM_KINDS;

    /** The highest version of this build. packaging/assemble.sh reads this constant. */
    public static final int LATEST = PROBLEM_KINDS;

    /**
     * The highest version of the previous release, from which a rolling upgrade starts. This build
     * reads what earlier releases have stored, but does not work together with their daemons.
     */
    public static final int PREVIOUS_RELEASE = PROTOBUF_POLICY;

    static final ClusterVersion INITIAL = new ClusterVersion(FIRST, Map.of());

    /** Copies the map. */
    public ClusterVersion {
        announced = Collections.unmodifiableMap(new TreeMap<>(announced));
    }

    /** Applies an announcement. It is refused if the range excludes the current version. */
    static StateMachine.Applied apply(ClusterState state, Command.AnnounceVersions announcement) {
        ClusterVersion current = state.clusterVersion();
        String node = announcement.node();
        if (state.membership().find(node).isEmpty()) {
            return StateMachine.refused(state, "'" + node + "' does not belong to this cluster");
        }
        if (!announcement.supported().contains(current.number)) {
            return StateMachine.refused(
                    state,
                    "the cluster has version %d, but '%s' supports only %s"
                            .formatted(current.number, node, announcement.supported()));
        }
        Map<String, VersionRange> all = new TreeMap<>(current.announced);
        all.put(node, announcement.supported());
        return StateMachine.accepted(state.with(current.raised(all, state.membership())));
    }

    /**
     * Returns the version after a membership change. A member that was removed, or replaced by
     * another machine of the same name, loses its announcement.
     */
    ClusterVersion afterChange(Membership before, Membership after) {
        Map<String, VersionRange> kept = new TreeMap<>(announced);
        kept.keySet()
                .removeIf(node -> !certificateId(before, node).equals(certificateId(after, node)));
        return raised(kept, after);
    }

    private static String certificateId(Membership membership, String node) {
        return membership.find(node).map(Member::certificateId).orElse("");
    }

    private ClusterVersion raised(Map<String, VersionRange> ranges, Membership membership) {
        int common =
                membership.members().stream()
                        .map(member -> ranges.get(member.name()))
                        .mapToInt(range -> range == null ? number : range.highest())
                        .min()
                        .orElse(number);
        return new ClusterVersion(Math.max(number, common), ranges);
    }
}
