package io.aplomb.balancer.engine;

import io.aplomb.balancer.expr.facts.ProcessFacts;
import io.aplomb.balancer.expr.facts.UserLists;
import io.aplomb.balancer.routing.stream.NginxServices;
import io.aplomb.balancer.routing.stream.ProcessVariables;
import io.aplomb.balancer.routing.stream.StreamEnvironment;
import io.aplomb.balancer.routing.stream.TrackingTable;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Gauge;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.base.Clock;
import java.time.ZoneId;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Environment of the streams of one event loop and configuration. It uses the loop's cached time,
 * which is constant during one iteration, so that the timestamps of a stream stay in order.
 */
final class LoopEnvironment implements StreamEnvironment {

    private static final long US_PER_MS = 1_000;
    private static final long NS_PER_US = 1_000;

    /**
     * How long a wall clock reading is extrapolated with the monotonic clock before it is
     * refreshed.
     */
    private static final long WALL_CLOCK_REFRESH_NS = 1_000_000_000;

    private final Loop loop;
    private final ProcessState process;
    private final RunningProxies proxies;
    private final UserLists userLists;
    private final ProcessFacts facts;
    private final SplittableRandom random = new SplittableRandom();
    private long wallReadAtNs = Long.MIN_VALUE / 2;
    private long wallReadUs;

    /** State shared by the whole process. */
    record ProcessState(
            Clock clock,
            ProcessVariables variables,
            Gauge connections,
            AtomicLong requests,
            EngineOptions.RuleResources ruleResources,
            ZoneId timeZone) {}

    LoopEnvironment(Loop loop, ProcessState process, RunningProxies proxies, ProcessFacts facts) {
        this.loop = loop;
        this.process = process;
        this.proxies = proxies;
        this.facts = facts;
        this.userLists = process.ruleResources().userLists(proxies.config());
    }

    @Override
    public int loop() {
        return loop.index();
    }

    @Override
    public long wallClockUs() {
        long nowNs = loop.nowNs();
        if (nowNs - wallReadAtNs > WALL_CLOCK_REFRESH_NS) {
            wallReadAtNs = nowNs;
            wallReadUs = process.clock().wallMs() * US_PER_MS;
        }
        return wallReadUs + (nowNs - wallReadAtNs) / NS_PER_US;
    }

    @Override
    public long monotonicNs() {
        return loop.nowNs();
    }

    @Override
    public long nextRandom() {
        return random.nextLong();
    }

    @Override
    public ZoneId timeZone() {
        return process.timeZone();
    }

    @Override
    public ProcessFacts process() {
        return facts;
    }

    @Override
    public ProcessVariables processVariables() {
        return process.variables();
    }

    @Override
    public RunningProxies proxies() {
        return proxies;
    }

    @Override
    public UserLists userLists() {
        return userLists;
    }

    @Override
    public @Nullable TrackingTable table(String name) {
        return process.ruleResources().table(proxies, name);
    }

    @Override
    public long processConnections() {
        return process.connections().current();
    }

    @Override
    public long nextRequestNumber() {
        return process.requests().getAndIncrement();
    }

    @Override
    public void debug(String sink, String line) {
        process.ruleResources().debug(sink, line);
    }

    @Override
    public void alert(BackendRuntime backend, String line) {
        process.ruleResources().alert(backend, line);
    }

    @Override
    public @Nullable NginxServices nginx() {
        return process.ruleResources().nginx();
    }
}
