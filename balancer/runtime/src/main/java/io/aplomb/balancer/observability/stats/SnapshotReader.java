package io.aplomb.balancer.observability.stats;

import static io.aplomb.base.time.TimeUnits.NS_PER_MS;

import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.FrontendRuntime;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.base.Clock;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads all statistics of the running proxies. Thread-safe; counters keep changing while they are
 * read.
 */
public final class SnapshotReader {

    private final Clock clock;
    private final ProcessMetrics process;

    public SnapshotReader(Clock clock, ProcessMetrics process) {
        this.clock = clock;
        this.process = process;
    }

    /** Returns the current statistics. */
    public StatsSnapshot read(RunningProxies running) {
        long nowMs = clock.monotonicNs() / NS_PER_MS;
        List<ProxyRows> rows = new ArrayList<>();
        for (Proxy proxy : running.sections()) {
            if (!proxy.disabled()) {
                rows.add(rows(running, proxy, nowMs));
            }
        }
        return new StatsSnapshot(rows, process.read());
    }

    private static ProxyRows rows(RunningProxies running, Proxy proxy, long nowMs) {
        FrontendRuntime frontend = proxy.frontend() == null ? null : running.frontend(proxy.name());
        BackendRuntime backend = proxy.backend() == null ? null : running.backend(proxy.name());
        return new ProxyRows(
                proxy,
                frontend == null ? null : FrontendRowReader.frontend(frontend, nowMs),
                frontend == null ? List.of() : listeners(frontend),
                backend == null ? List.of() : servers(backend, nowMs),
                backend == null ? null : BackendRowReader.backend(backend, nowMs));
    }

    private static List<StatsRow> listeners(FrontendRuntime frontend) {
        return frontend.part().socketStats()
                ? frontend.listeners().stream().map(FrontendRowReader::listener).toList()
                : List.of();
    }

    private static List<StatsRow> servers(BackendRuntime backend, long nowMs) {
        return backend.servers().stream()
                .filter(server -> !server.config().isPlaceholder())
                .map(server -> BackendRowReader.server(server, nowMs))
                .toList();
    }
}
