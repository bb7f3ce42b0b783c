package io.aplomb.cluster.controller;

import io.aplomb.cluster.model.SafetySettings;
import java.util.Optional;

/**
 * The cluster's view of its nodes' watchdog devices. A node attribute records whether each node's
 * lease watchdog feeds one, and {@code have-watchdog} whether all do. Pure.
 */
public final class Watchdogs {
    /** The transient node attribute that is {@code true} while the node feeds a watchdog device. */
    public static final String ATTRIBUTE = "#watchdog";

    private static final String PROPERTY = "have-watchdog";

    private Watchdogs() {}

    /** Returns whether a node feeds a watchdog device, or did when it was last seen. */
    public static boolean isFed(ClusterState state, String node) {
        return "true".equals(state.transientAttribute(node, ATTRIBUTE));
    }

    /** Returns the state with {@code have-watchdog} brought up to date. */
    static ClusterState withHaveWatchdog(ClusterState state) {
        boolean any = false;
        boolean all = true;
        for (Member member : state.membership().members()) {
            if (member.runsResources() && state.isUp(member.name())) {
                any = true;
                all = all && isFed(state, member.name());
            }
        }
        String value = Boolean.toString(any && all);
        String known = state.property(PROPERTY);
        return value.equals(known == null ? "false" : known)
                ? state
                : state.with(Cibs.withNextEpoch(Cibs.withProperty(state.cib(), PROPERTY, value)));
    }

    /**
     * Returns the time after which a lost node is assumed to have been reset by its watchdog
     * device, in milliseconds; empty if the cluster cannot rely on that. A node that freezes its
     * resources keeps feeding its watchdog, so the freeze policy excludes it.
     */
    static Optional<Long> resetTimeoutMs(ClusterState state) {
        return "freeze".equals(state.property("no-quorum-policy"))
                        && FencingCoordinator.hasDevices(state)
                ? Optional.empty()
                : SafetySettings.of(state.cib()).settings().stonithWatchdogTimeoutMs();
    }
}
