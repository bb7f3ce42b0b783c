package io.aplomb.vip.vrrp.router;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Running timers of a router. Emits an effect only when a deadline actually changes. */
final class Timers {

    private final Map<Timer, Long> deadlinesNs = new EnumMap<>(Timer.class);
    private final Consumer<Effect> out;

    Timers(Consumer<Effect> out) {
        this.out = out;
    }

    void set(Timer timer, long atNs) {
        Long before = deadlinesNs.put(timer, atNs);
        if (before == null || before != atNs) {
            out.accept(new Effect.SetTimer(timer, atNs));
        }
    }

    void cancel(Timer timer) {
        if (deadlinesNs.remove(timer) != null) {
            out.accept(new Effect.CancelTimer(timer));
        }
    }

    void cancelAll() {
        List.of(Timer.values()).forEach(this::cancel);
    }

    /**
     * Removes the timer and returns true if it is due. An expiry event may be stale because the
     * timer was changed meanwhile.
     */
    boolean expire(Timer timer, long nowNs) {
        Long deadline = deadlinesNs.get(timer);
        if (deadline == null || deadline > nowNs) {
            return false;
        }
        deadlinesNs.remove(timer);
        return true;
    }

    /** Returns the timer's deadline, or {@link Long#MAX_VALUE} if it is not running. */
    long deadlineNs(Timer timer) {
        return deadlinesNs.getOrDefault(timer, Long.MAX_VALUE);
    }

    /** Returns the earliest deadline, or {@link Long#MAX_VALUE} if no timer is running. */
    long nextNs() {
        long next = Long.MAX_VALUE;
        for (long deadline : deadlinesNs.values()) {
            next = Math.min(next, deadline);
        }
        return next;
    }
}
