package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.expr.facts.ProcessFacts;
import io.aplomb.balancer.expr.facts.UserLists;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.RunningProxies;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * Environment of the streams of one event loop, called only on that loop. Its proxies, tables and
 * user lists belong to the configuration with which the stream started.
 */
public interface StreamEnvironment {

    /**
     * Returns the index of the event loop, which is its row in {@link
     * io.aplomb.balancer.state.Counters}.
     */
    int loop();

    /** Returns microseconds since the epoch. */
    long wallClockUs();

    /** Returns the monotonic time. */
    long monotonicNs();

    /** Returns 64 random bits. */
    long nextRandom();

    /** Returns the time zone for local times in log lines. */
    ZoneId timeZone();

    ProcessFacts process();

    ProcessVariables processVariables();

    RunningProxies proxies();

    UserLists userLists();

    /** Returns the named stick table, or null. */
    @Nullable TrackingTable table(String name);

    /** Returns the number of connections in the process, for {@code %ac}. */
    long processConnections();

    /** Returns the next request sequence number, for {@code %rt}. */
    long nextRequestNumber();

    /** Returns the services for nginx configurations, or null if the engine runs without them. */
    default @Nullable NginxServices nginx() {
        return null;
    }

    /** Accepts a line from the {@code debug} converter. */
    default void debug(String sink, String line) {}

    /** Writes a line at level alert to a backend's log. */
    default void alert(BackendRuntime backend, String line) {}
}
