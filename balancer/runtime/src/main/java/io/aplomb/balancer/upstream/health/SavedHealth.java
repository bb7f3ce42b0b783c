package io.aplomb.balancer.upstream.health;

import org.jspecify.annotations.Nullable;

/**
 * What a state file knows of a server's health.
 *
 * @param state null when maintenance hid it
 * @param disabled whether its line said so then
 * @param maintenance by an administrator, as is {@code drain}
 * @param initialWeight what its line said then
 * @param ageMs since its last change
 * @param checkBits {@code srv_check_state}, as {@code agentBits} is {@code srv_agent_state}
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
