package io.aplomb.balancer.observability.stats;

import static io.aplomb.base.time.TimeUnits.NS_PER_MS;

import io.aplomb.balancer.model.GlobalSettings;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.FrontendRuntime;
import io.aplomb.balancer.state.Rate;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.base.Clock;
import java.lang.management.ManagementFactory;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Collects the {@code show info} fields from the running proxies, the JVM and the operating system.
 * Thread-safe.
 */
public final class ProcessMetricsReader implements ProcessMetrics {

    private static final long NS_PER_S = 1_000_000_000;
    private static final long MS_PER_S = 1_000;
    private static final long BYTES_PER_MB = 1 << 20;
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("yyyy/MM/dd");

    private final Clock clock;
    private final Program program;
    private final Supplier<RunningProxies> running;
    private final ProcessLoad load;
    private final Map<InfoField, LongSupplier> others;
    private final long startedNs;
    private final long startedWallMs;

    /**
     * Identity of the program.
     *
     * @param hostName shown as {@code node} unless the configuration sets one
     * @param loops the number of event loops
     */
    public record Program(
            String name, String version, LocalDate released, String hostName, int loops) {}

    /**
     * Creates the reader.
     *
     * @param others suppliers of the metrics that are kept outside the data path
     */
    public ProcessMetricsReader(
            Clock clock,
            Program program,
            Supplier<RunningProxies> running,
            ProcessLoad load,
            Map<InfoField, LongSupplier> others) {
        this.load = load;
        this.others = Map.copyOf(others);
        this.clock = clock;
        this.program = program;
        this.running = running;
        this.startedNs = clock.monotonicNs();
        this.startedWallMs = clock.wallMs();
    }

    @Override
    public Map<InfoField, String> read() {
        Map<InfoField, String> info = new EnumMap<>(InfoField.class);
        RunningProxies proxies = running.get();
        identity(info, proxies.config().global());
        limits(info);
        pipes(info, proxies.config().global());
        traffic(info, proxies);
        others.forEach((field, metric) -> info.put(field, Long.toString(metric.getAsLong())));
        return info;
    }

    private void identity(Map<InfoField, String> info, GlobalSettings global) {
        long uptimeS = (clock.monotonicNs() - startedNs) / NS_PER_S;
        info.put(InfoField.NAME, program.name());
        info.put(InfoField.VERSION, program.version());
        info.put(InfoField.BUILD_INFO, program.version());
        info.put(InfoField.RELEASE_DATE, program.released().format(DATE));
        info.put(InfoField.NBTHREAD, Integer.toString(program.loops()));
        info.put(InfoField.NBPROC, "1");
        info.put(InfoField.PROCESS_NUM, "1");
        info.put(InfoField.PID, Long.toString(ProcessHandle.current().pid()));
        info.put(InfoField.UPTIME_SEC, Long.toString(uptimeS));
        info.put(InfoField.UPTIME, uptime(uptimeS));
        info.put(InfoField.START_TIME_SEC, Long.toString(startedWallMs / MS_PER_S));
        String node = global.process().node();
        info.put(InfoField.NODE, node == null ? program.hostName() : node);
        String description = global.process().description();
        info.put(InfoField.DESCRIPTION, description == null ? "" : description);
        info.put(InfoField.TAINTED, "0");
        info.put(
                InfoField.BUSY_POLLING, global.tuning().kernel().loops().busyPolling() ? "1" : "0");
    }

    private static String uptime(long seconds) {
        return "%dd %dh%02dm%02ds"
                .formatted(
                        seconds / 86_400,
                        seconds % 86_400 / 3_600,
                        seconds % 3_600 / 60,
                        seconds % 60);
    }

    private void limits(Map<InfoField, String> info) {
        long memoryBytes = Runtime.getRuntime().maxMemory();
        long usedBytes = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
        long allocatedBytes = Runtime.getRuntime().totalMemory();
        info.put(InfoField.MEMMAX_MB, Long.toString(memoryBytes / BYTES_PER_MB));
        info.put(InfoField.MEMMAX_BYTES, Long.toString(memoryBytes));
        info.put(InfoField.POOL_ALLOC_MB, Long.toString(allocatedBytes / BYTES_PER_MB));
        info.put(InfoField.POOL_ALLOC_BYTES, Long.toString(allocatedBytes));
        info.put(InfoField.POOL_USED_MB, Long.toString(usedBytes / BYTES_PER_MB));
        info.put(InfoField.POOL_USED_BYTES, Long.toString(usedBytes));
        if (ManagementFactory.getOperatingSystemMXBean()
                instanceof com.sun.management.UnixOperatingSystemMXBean system) {
            String descriptors = Long.toString(system.getMaxFileDescriptorCount());
            info.put(InfoField.ULIMIT_N, descriptors);
            info.put(InfoField.MAXSOCK, descriptors);
            double load = Math.max(0, system.getProcessCpuLoad());
            info.put(InfoField.IDLE_PCT, Long.toString(Math.round(100 * (1 - load))));
        }
        info.put(InfoField.MAXCONN, Integer.toString(load.maxConnections()));
        info.put(InfoField.HARD_MAXCONN, Integer.toString(load.maxConnections()));
    }

    private void pipes(Map<InfoField, String> info, GlobalSettings global) {
        info.put(InfoField.MAXPIPES, Integer.toString(global.tuning().kernel().maxPipes()));
        info.put(InfoField.PIPES_USED, Long.toString(load.pipes().used()));
        info.put(InfoField.PIPES_FREE, Long.toString(load.pipes().idle()));
        info.put(InfoField.TOTAL_SPLICDED_BYTES_OUT, Long.toString(load.pipes().splicedBytes()));
    }

    private void traffic(Map<InfoField, String> info, RunningProxies proxies) {
        Collection<FrontendRuntime> frontends = proxies.frontends();
        long nowMs = clock.monotonicNs() / NS_PER_MS;
        sum(info, InfoField.CURR_CONNS, frontends, each -> each.openConnections().current());
        sum(
                info,
                InfoField.CUM_CONNS,
                frontends,
                each -> each.counters().total(Counter.CONNECTIONS));
        sum(
                info,
                InfoField.SSL_CACHE_LOOKUPS,
                frontends,
                each -> each.counters().total(Counter.TLS_CACHE_LOOKUPS));
        sum(
                info,
                InfoField.SSL_CACHE_MISSES,
                frontends,
                each -> each.counters().total(Counter.TLS_CACHE_MISSES));
        sum(info, InfoField.CUM_REQ, frontends, each -> each.counters().total(Counter.REQUESTS));
        sum(info, InfoField.CONN_RATE, frontends, each -> each.connectionRates().perSecond(nowMs));
        sum(info, InfoField.SESS_RATE, frontends, each -> each.sessionRates().perSecond(nowMs));
        sum(info, InfoField.MAX_CONN_RATE, frontends, each -> each.connectionRates().maximum());
        sum(info, InfoField.MAX_SESS_RATE, frontends, each -> each.sessionRates().maximum());
        sum(
                info,
                InfoField.TOTAL_BYTES_OUT,
                frontends,
                each -> each.counters().total(Counter.BYTES_OUT));
        sum(info, InfoField.BYTES_OUT_RATE, frontends, each -> each.bytesOutRate(nowMs));
        sum(info, InfoField.LISTENERS, frontends, FrontendCount::open);
        sum(
                info,
                InfoField.JOBS,
                frontends,
                each -> each.openConnections().current() + FrontendCount.open(each));

        info.put(InfoField.CONN_RATE_LIMIT, Integer.toString(load.connectionRate().limit()));
        info.put(InfoField.SESS_RATE_LIMIT, Integer.toString(load.sessionRate().limit()));
        compression(info, proxies, nowMs);
        tls(info, nowMs);
        tlsKeys(info, proxies, nowMs);
    }

    private static void compression(
            Map<InfoField, String> info, RunningProxies proxies, long nowMs) {
        Collection<FrontendRuntime> frontends = proxies.frontends();
        sum(info, InfoField.COMPRESS_BPS_IN, frontends, each -> each.compressorInRate(nowMs));
        sum(info, InfoField.COMPRESS_BPS_OUT, frontends, each -> each.compressorOutRate(nowMs));

        info.put(
                InfoField.COMPRESS_BPS_RATE_LIM, Long.toString(proxies.compressedBytesPerSecond()));
    }

    private void tls(Map<InfoField, String> info, long nowMs) {
        info.put(InfoField.MAX_SSL_CONNS, Integer.toString(load.maxTlsConnections()));
        info.put(InfoField.CURR_SSL_CONNS, Integer.toString(load.tlsConnections().current()));
        info.put(InfoField.CUM_SSL_CONNS, Long.toString(load.tlsRate().total()));
        info.put(InfoField.SSL_RATE, Integer.toString(load.tlsRate().rate(nowMs)));
        info.put(InfoField.SSL_RATE_LIMIT, Integer.toString(load.tlsRate().limit()));
        info.put(InfoField.MAX_SSL_RATE, Integer.toString(load.tlsRate().maximum()));
    }

    private void tlsKeys(Map<InfoField, String> info, RunningProxies proxies, long nowMs) {
        List<Rate> front = proxies.frontends().stream().map(FrontendRuntime::tlsKeyRates).toList();
        List<Rate> back = proxies.backends().stream().map(BackendRuntime::tlsKeyRates).toList();
        long full = front.stream().mapToLong(each -> each.perSecond(nowMs)).sum();
        long resumed =
                proxies.frontends().stream()
                        .mapToLong(each -> each.tlsResumptionRates().recentCount())
                        .sum();
        long all = resumed + front.stream().mapToLong(Rate::recentCount).sum();
        info.put(InfoField.SSL_FRONTEND_KEY_RATE, Long.toString(full));
        info.put(
                InfoField.SSL_FRONTEND_SESSION_REUSE_PCT,
                Long.toString(all == 0 ? 0 : Math.round(100.0 * resumed / all)));
        sum(info, InfoField.SSL_FRONTEND_MAX_KEY_RATE, front, Rate::maximum);
        sum(info, InfoField.SSL_BACKEND_KEY_RATE, back, each -> each.perSecond(nowMs));
        sum(info, InfoField.SSL_BACKEND_MAX_KEY_RATE, back, Rate::maximum);
    }

    private static <T> void sum(
            Map<InfoField, String> info,
            InfoField field,
            Collection<T> parts,
            ToLongFunction<T> metric) {
        info.put(field, Long.toString(parts.stream().mapToLong(metric).sum()));
    }

    /** Counts the open listeners of a frontend. */
    private static final class FrontendCount {

        private FrontendCount() {}

        static long open(FrontendRuntime frontend) {
            return frontend.state() == FrontendRuntime.State.OPEN ? frontend.listeners().size() : 0;
        }
    }
}
