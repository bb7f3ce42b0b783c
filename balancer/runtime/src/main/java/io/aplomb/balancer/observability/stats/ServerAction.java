package io.aplomb.balancer.observability.stats;

import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.upstream.health.AdminMode;
import io.aplomb.balancer.upstream.health.HealthEffect;
import io.aplomb.balancer.upstream.health.ServerHealth;
import io.aplomb.balancer.upstream.health.ServerState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Administrative actions on a server, available from the statistics page and the runtime socket.
 */
public enum ServerAction {
    READY("ready"),
    DRAIN("drain"),
    MAINT("maint"),
    CHECK_DISABLE("dhlth"),
    CHECK_ENABLE("ehlth"),
    HEALTH_UP("hrunn"),
    HEALTH_STOPPING("hnolb"),
    HEALTH_DOWN("hdown"),
    AGENT_DISABLE("dagent"),
    AGENT_ENABLE("eagent"),
    AGENT_UP("arunn"),
    AGENT_DOWN("adown"),
    KILL_SESSIONS("shutdown"),
    /** This action and the next three come from older statistics pages; scripts still send them. */
    LEAVE_MAINT("enable"),
    ENTER_MAINT("disable"),
    ENTER_DRAIN("stop"),
    LEAVE_DRAIN("start");

    private final String formValue;

    ServerAction(String formValue) {
        this.formValue = formValue;
    }

    static @Nullable ServerAction ofForm(String formValue) {
        for (ServerAction each : values()) {
            if (each.formValue.equals(formValue)) {
                return each;
            }
        }
        return null;
    }

    /**
     * Applies the action, which is idempotent.
     *
     * @return false if it does not apply, because the server lacks the check or is not in the mode
     *     to be left
     */
    public boolean apply(ServerRuntime server, ServerControl control) {
        if (this == KILL_SESSIONS) {
            control.shutdownSessions(server);
            return true;
        }
        long nowMs = control.nowMs();
        boolean applicable = server.backendRuntime().read(server, this::isApplicable);
        return control.change(server, health -> change(health, nowMs)) || applicable;
    }

    private boolean isApplicable(ServerHealth health) {
        return switch (this) {
            case CHECK_DISABLE, CHECK_ENABLE -> health.check().configured();
            case AGENT_DISABLE, AGENT_ENABLE, AGENT_UP, AGENT_DOWN -> health.agent().configured();
            case LEAVE_MAINT -> health.admin().contains(AdminMode.FORCED_MAINT);
            case READY,
                    DRAIN,
                    MAINT,
                    HEALTH_UP,
                    HEALTH_STOPPING,
                    HEALTH_DOWN,
                    KILL_SESSIONS,
                    ENTER_MAINT,
                    ENTER_DRAIN,
                    LEAVE_DRAIN ->
                    true;
        };
    }

    private List<HealthEffect> change(ServerHealth health, long nowMs) {
        return switch (this) {
            case READY -> health.ready(nowMs);
            case DRAIN -> health.drain(nowMs);
            case MAINT -> health.maintain(nowMs);
            case CHECK_DISABLE -> health.enableCheck(false);
            case CHECK_ENABLE -> health.enableCheck(true);
            case HEALTH_UP -> health.forceHealth(ServerState.RUNNING, nowMs);
            case HEALTH_STOPPING -> health.forceHealth(ServerState.STOPPING, nowMs);
            case HEALTH_DOWN -> health.forceHealth(ServerState.STOPPED, nowMs);
            case AGENT_DISABLE -> health.enableAgent(false);
            case AGENT_ENABLE -> health.enableAgent(true);
            case AGENT_UP -> health.forceAgent(true, nowMs);
            case AGENT_DOWN -> health.forceAgent(false, nowMs);
            case LEAVE_MAINT -> health.administer(AdminMode.FORCED_MAINT, false, nowMs);
            case ENTER_MAINT -> health.administer(AdminMode.FORCED_MAINT, true, nowMs);
            case ENTER_DRAIN -> health.administer(AdminMode.FORCED_DRAIN, true, nowMs);
            case LEAVE_DRAIN -> health.administer(AdminMode.FORCED_DRAIN, false, nowMs);
            case KILL_SESSIONS -> List.of();
        };
    }
}
