package io.aplomb.balancer.upstream.health;

/**
 * Immutable snapshot of a server's health check or agent check.
 *
 * @param configured whether the configuration defines the check
 * @param enabled whether it is administratively enabled
 * @param paused whether maintenance has paused it
 * @param health counter from 0 to rise + fall - 1; the server is up at rise and above
 * @param history one bit for each of the latest checks, set for a success; the lowest is the newest
 * @param last the last result, without its info text while the next check is in progress
 */
public record CheckMetrics(
        boolean agent,
        boolean configured,
        boolean enabled,
        boolean paused,
        boolean inProgress,
        int rise,
        int fall,
        int health,
        long history,
        CheckResult last) {

    private static final int IN_PROGRESS = 0x01;
    static final int CONFIGURED = 0x02;
    static final int ENABLED = 0x04;
    public static final int PAUSED = 0x08;
    private static final int AGENT = 0x10;

    /** Returns whether the statistics show the check's columns. */
    public boolean isShown() {
        return enabled && !paused;
    }

    /**
     * Returns the {@code check_status} column, such as "L7OK", with an asterisk while a check is
     * running.
     */
    public String statusText() {
        return (inProgress ? "* " : "") + last.status().code();
    }

    /**
     * Returns {@code srv_check_result}: 0 unknown, 1 neutral, 2 failed, 3 passed, 4 conditionally
     * passed.
     */
    public int resultNumber() {
        return inProgress ? 0 : last.status().verdict().ordinal();
    }

    /** Returns {@code srv_check_state} or {@code srv_agent_state} (management guide 9.3). */
    public int stateBits() {
        return (inProgress ? IN_PROGRESS : 0)
                | (configured ? CONFIGURED : 0)
                | (enabled ? ENABLED : 0)
                | (paused ? PAUSED : 0)
                | (agent && configured ? AGENT : 0);
    }

    boolean isUp() {
        return health >= rise;
    }

    boolean isFullyUp() {
        return health == rise + fall - 1;
    }

    /** Returns the counter relative to fall (when up) or rise (when down), such as "1/3". */
    String count() {
        return isUp() ? "%d/%d".formatted(health - rise + 1, fall) : health + "/" + rise;
    }
}
