package io.aplomb.balancer.engine.recorded;

import io.aplomb.balancer.expr.facts.ProcessFacts;
import io.aplomb.balancer.expr.facts.UserLists;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.routing.auth.ConfiguredUsers;
import io.aplomb.balancer.routing.stick.StickTable;
import io.aplomb.balancer.routing.stream.ProcessVariables;
import io.aplomb.balancer.routing.stream.StreamEnvironment;
import io.aplomb.balancer.routing.stream.TrackingTable;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.base.Clock;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Stream environment for tests, with a clock frozen at a given second. */
final class FakeEnvironment implements StreamEnvironment, ProcessFacts {

    private final RunningProxies proxies;
    private final long nowSeconds;
    private final Map<String, TrackingTable> tables = new HashMap<>();
    private final ProcessVariables variables = new ProcessVariables();

    FakeEnvironment(RunningProxies proxies, long nowSeconds) {
        this.proxies = proxies;
        this.nowSeconds = nowSeconds;
    }

    static Clock clockAt(long nowSeconds) {
        return new Clock() {
            @Override
            public long monotonicNs() {
                return 1_000_000_000L;
            }

            @Override
            public long wallMs() {
                return nowSeconds * 1_000;
            }
        };
    }

    @Override
    public int loop() {
        return 0;
    }

    @Override
    public long wallClockUs() {
        return nowSeconds * 1_000_000;
    }

    @Override
    public long monotonicNs() {
        return 1_000_000_000L;
    }

    @Override
    public long nextRandom() {
        return 42;
    }

    @Override
    public ZoneId timeZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public ProcessFacts process() {
        return this;
    }

    @Override
    public ProcessVariables processVariables() {
        return variables;
    }

    @Override
    public RunningProxies proxies() {
        return proxies;
    }

    @Override
    public UserLists userLists() {
        return new ConfiguredUsers(proxies.config().userLists());
    }

    @Override
    public @Nullable TrackingTable table(String name) {
        return tables.computeIfAbsent(name, this::newTable);
    }

    private @Nullable TrackingTable newTable(String name) {
        return proxies.config().proxies().stream()
                .filter(proxy -> proxy.name().equals(name))
                .map(Proxy::stickTable)
                .filter(Objects::nonNull)
                .findFirst()
                .map(spec -> new StickTable(spec, () -> 0))
                .orElse(null);
    }

    @Override
    public long processConnections() {
        return 1;
    }

    @Override
    public long nextRequestNumber() {
        return 0;
    }

    @Override
    public String hostName() {
        return "host";
    }

    @Override
    public String nodeName() {
        return "host";
    }

    @Override
    public long pid() {
        return 1;
    }

    @Override
    public int processCount() {
        return 1;
    }

    @Override
    public int processNumber() {
        return 1;
    }

    @Override
    public int threadIndex() {
        return 0;
    }

    @Override
    public boolean stopping() {
        return false;
    }

    @Override
    public @Nullable String environment(String name) {
        return null;
    }
}
