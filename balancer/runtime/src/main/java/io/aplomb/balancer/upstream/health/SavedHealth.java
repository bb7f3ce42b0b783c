package io.aplomb.balancer.upstream.health;

import org.jspecify.annotations.Nullable;

/**
 * A server's health as recorded in a state file.
 *
 * @param state null if the server was in maintenance
 * @param disabled whether it was configured as disabled at the time
 * @param maintenance whether an operator had forced maintenance
 * @param drain whether an operator had forced draining
 * @param initialWeight the configured weight at the time
 * @param ageMs time since the last state change
 * @param checkBits {@code srv_check_state}
 * @param agentBits {@code srv_agent_state}
 */
public record SavedHealth(
        @Nullable ServerState state,
        boolean disabled,
        boolean maintenance,
        boolean drain,
        int weight,
        int initialWeight,
        long ageMs,
        CheckStatus checkStatus,
        int checkHealth,
        int checkBits,
        int agentBits) {}
