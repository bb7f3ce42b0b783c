package io.aplomb.balancer.upstream.health;

import java.util.Set;

/**
 * Text of the Status column of the statistics page, identical to HAProxy's.
 *
 * @param check the health check of the server, or of the server that it tracks
 * @param agent the agent check of the same server
 */
record StatusText(
        ServerState state,
        Set<AdminMode> admin,
        CheckMetrics check,
        CheckMetrics agent,
        String trackedName) {

    @Override
    public String toString() {
        if (admin.contains(AdminMode.RESOLUTION_MAINT)) {
            return "MAINT (resolution)";
        }
        if (admin.contains(AdminMode.INHERITED_MAINT)) {
            return "MAINT (via " + trackedName + ")";
        }
        if (admin.contains(AdminMode.FORCED_MAINT)) {
            return "MAINT";
        }
        return switch (state) {
            case STOPPED -> down();
            case STARTING, RUNNING -> up();
            case STOPPING -> withCount("NOLB");
        };
    }

    private String up() {
        boolean drained =
                admin.contains(AdminMode.FORCED_DRAIN) || admin.contains(AdminMode.INHERITED_DRAIN);
        if (drained) {
            return agent.enabled() ? "DRAIN (agent)" : withCount("DRAIN");
        }
        return check.enabled() ? withCount("UP") : "no check";
    }

    private String down() {
        if (agent.enabled() && (agent.health() == 0 || !check.enabled() || check.health() > 0)) {
            return "DOWN (agent)";
        }
        return check.enabled() && check.health() > 0 ? "DOWN " + check.count() : "DOWN";
    }

    private String withCount(String label) {
        return check.enabled() && !check.isFullyUp() ? label + " " + check.count() : label;
    }

    /**
     * Returns the first field of {@code X-Haproxy-Server-State} (manual 4.2, "http-check
     * send-state").
     */
    String forServer() {
        if (!check.enabled()) {
            return "no check";
        }
        return switch (state) {
            case STOPPED -> check.health() > 0 ? "DOWN " + check.count() : "DOWN";
            case STARTING, RUNNING -> withCount("UP");
            case STOPPING -> withCount("NOLB");
        };
    }
}
