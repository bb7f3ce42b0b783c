package io.aplomb.cluster.controller;

import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import java.util.List;
import java.util.Locale;

/**
 * Interprets {@code no-quorum-policy} and {@code stonith-enabled}. Pure.
 *
 * <p>Source: Pacemaker Explained, "Cluster Options".
 */
final class QuorumPolicy {
    private QuorumPolicy() {}

    /** Returns what a node's watchdog does with its resources when the lease expires. */
    static LeaseExpiryPolicy onLeaseExpiry(ClusterState state, String node) {
        // In a two-node cluster, neither node takes over without proof that the other is down.
        boolean twoNodes = isOneOfTwoVoters(state, node);
        return switch (value(state)) {
            case "", "ignore" -> twoNodes ? LeaseExpiryPolicy.FREEZE : LeaseExpiryPolicy.STOP;
            case "freeze" ->
                    twoNodes || canFence(state) ? LeaseExpiryPolicy.FREEZE : LeaseExpiryPolicy.STOP;
            case "suicide" ->
                    fencingEnabled(state) ? LeaseExpiryPolicy.SUICIDE : LeaseExpiryPolicy.STOP;
            case "demote" -> LeaseExpiryPolicy.DEMOTE;
            default -> LeaseExpiryPolicy.STOP;
        };
    }

    /** Returns whether the administrator accepts that resources may run twice. */
    static boolean ignoresQuorum(ClusterState state) {
        return value(state).equals("ignore");
    }

    /** Returns whether fencing is enabled and a device is configured. */
    static boolean canFence(ClusterState state) {
        return FencingCoordinator.hasDevices(state) && fencingEnabled(state);
    }

    /** Returns whether {@code maintenance-mode} is set, under which no node is fenced. */
    static boolean inMaintenanceMode(ClusterState state) {
        return Cibs.isTrue(state.property("maintenance-mode"));
    }

    static boolean isOneOfTwoVoters(ClusterState state, String node) {
        return state.membership().voters() == 2
                && state.membership().find(node).filter(Member::votes).isPresent();
    }

    private static String value(ClusterState state) {
        String policy = state.property("no-quorum-policy");
        return policy == null ? "" : policy.toLowerCase(Locale.ROOT);
    }

    private static boolean fencingEnabled(ClusterState state) {
        String enabled = state.property("stonith-enabled");
        return enabled == null || !List.of("false", "no", "off", "0").contains(enabled);
    }
}
