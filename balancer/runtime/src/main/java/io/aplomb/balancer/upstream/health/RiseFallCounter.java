package io.aplomb.balancer.upstream.health;

import io.aplomb.balancer.model.ServerCheck;
import org.jspecify.annotations.Nullable;

/**
 * Rise/fall counter of one check of a server. A failure decrements it, and it drops to 0 once below
 * rise. A success increments it, and it jumps to the maximum at rise. With a window, it is at its
 * maximum while rise of the latest checks succeeded, and otherwise 0. Guarded by the owner's lock.
 */
final class RiseFallCounter {

    private final boolean agent;
    private final boolean configured;
    private final int rise;
    private final int fall;
    private final ServerCheck.@Nullable Window window;
    private boolean enabled;
    private boolean inProgress;
    private int health;
    private long history;
    private CheckResult last = CheckResult.NONE;

    /** Creates a counter that is up but goes down on the first failure. */
    RiseFallCounter(
            boolean agent,
            boolean configured,
            int rise,
            int fall,
            ServerCheck.@Nullable Window window) {
        this.window = window;
        this.history = window == null ? 0 : lowBits(window.initialSuccesses());
        this.agent = agent;
        this.configured = configured;
        this.enabled = configured;
        this.rise = rise;
        this.fall = fall;
        this.health = rise;
    }

    /** Takes over the state of the same check from before a reload. */
    void continueFrom(RiseFallCounter previous) {
        last = previous.last;
        history = previous.history;
        enabled = configured && (!previous.configured || previous.enabled);
        if (previous.rise == rise && previous.fall == fall) {
            health = previous.health;
        } else if (previous.health == previous.maxHealth()) {
            health = maxHealth();
        } else {
            health = previous.isUp() ? rise : 0;
        }
    }

    /**
     * Enables or disables the check according to a state file.
     *
     * @return false, without any change, if the check has since been added to or removed from the
     *     configuration
     */
    boolean restore(int stateBits) {
        if (configured != ((stateBits & CheckMetrics.CONFIGURED) != 0)) {
            return false;
        }
        enable((stateBits & CheckMetrics.ENABLED) != 0);
        return true;
    }

    boolean isAgent() {
        return agent;
    }

    boolean isConfigured() {
        return configured;
    }

    boolean isEnabled() {
        return enabled;
    }

    /** Enables or disables the check. An unconfigured check stays disabled. */
    void enable(boolean on) {
        enabled = on && configured;
    }

    void started() {
        inProgress = true;
        last = last.withoutInfo();
    }

    void aborted() {
        inProgress = false;
    }

    /** Records a result and returns whether the status changed. */
    boolean ended(CheckResult result) {
        inProgress = false;
        boolean changed = last.status() != result.status();
        last = result;
        return changed;
    }

    CheckResult last() {
        return last;
    }

    boolean isUp() {
        return health >= rise;
    }

    int maxHealth() {
        return rise + fall - 1;
    }

    /** Sets the initial counter value. */
    void initialize(ServerCheck.Start start) {
        if (window != null) {
            health = healthIn(window);
            return;
        }
        health =
                switch (start) {
                    case FULLY_UP -> maxHealth();
                    case UP -> rise;
                    case DOWN -> rise - 1;
                    case FULLY_DOWN -> 0;
                };
    }

    int health() {
        return health;
    }

    int rise() {
        return rise;
    }

    void health(int value) {
        health = value;
    }

    /** Updates the counter and returns whether it changed. */
    boolean countFailure() {
        history <<= 1;
        if (window != null) {
            return recount(window);
        }
        if (health == 0) {
            return false;
        }
        health--;
        if (health < rise) {
            health = 0;
        }
        return true;
    }

    /** Updates the counter and returns whether it changed. */
    boolean countSuccess() {
        history = history << 1 | 1;
        if (window != null) {
            return recount(window);
        }
        if (health >= maxHealth()) {
            return false;
        }
        health++;
        if (health >= rise) {
            health = maxHealth();
        }
        return true;
    }

    private boolean recount(ServerCheck.Window latest) {
        int before = health;
        health = healthIn(latest);
        return health != before;
    }

    private int healthIn(ServerCheck.Window latest) {
        return Long.bitCount(history & lowBits(latest.size())) >= rise ? maxHealth() : 0;
    }

    private static long lowBits(int count) {
        return count == Long.SIZE ? -1 : (1L << count) - 1;
    }

    CheckMetrics metrics(boolean maintained) {
        boolean paused = !agent && configured && maintained;
        return new CheckMetrics(
                agent, configured, enabled, paused, inProgress, rise, fall, health, history, last);
    }
}
