package io.aplomb.platform.history;

import io.aplomb.base.Bytes;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.daemon.capability.DaemonContext;
import io.aplomb.daemon.capability.DaemonService;
import io.aplomb.daemon.platform.ApplicationQueries;
import io.aplomb.host.control.ParallelCalls;
import io.aplomb.host.rpc.Json;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operations;
import io.aplomb.host.time.Loop;
import io.aplomb.platform.compile.LogFiles;
import io.aplomb.platform.node.Logs;
import io.aplomb.platform.node.PlatformService;
import io.aplomb.platform.usage.Steps;
import io.aplomb.platform.usage.Usage;
import io.aplomb.platform.usage.UsageCodec;
import io.aplomb.platform.usage.UsageReport;
import io.aplomb.platform.usage.UsageTotals;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The service that keeps a platform's logs and its history. Each machine but a witness records its
 * own minutes, and copies those that the others have. It needs no quorum. Thread-safe.
 */
public final class HistoryService implements DaemonService {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryService.class);
    private static final Path DIRECTORY = Path.of(LogFiles.HISTORY);

    /** The argument says whether the machine first writes its unfinished minute. */
    private static final Operation<Boolean, Sizes> SIZES =
            new Operation<>("history.sizes", Boolean.class, Sizes.class);

    private static final Operation<Piece, Bytes> READ =
            new Operation<>("history.read", Piece.class, Bytes.class);

    /** The argument is the beginning of a recent minute. */
    private static final Operation<Long, Bytes> RECENT =
            new Operation<>("history.recent", Long.class, Bytes.class);

    private static final long SAMPLE_MS = 15_000;

    /** Each point of each application takes some kilobytes while a report is made. */
    private static final int MAX_POINTS = 6_000;

    /** A report does not wait longer for the newest records of the other machines. */
    private static final Duration COPY_LIMIT = Duration.ofSeconds(1);

    private final HistoryFiles files = new HistoryFiles(DIRECTORY, System.currentTimeMillis());
    private final Recorder recorder = new Recorder(files, System.currentTimeMillis());
    private final Logs logs = new Logs(recorder);
    private final Loop marking = loop("history-marks", this::mark, () -> Loop.UNTIL_WOKEN);
    private final AvailabilityMeter availability = new AvailabilityMeter(recorder);
    private final Loop observing =
            loop("history-routes", availability::follow, () -> Loop.UNTIL_WOKEN);
    private final List<Loop> loops =
            List.of(
                    observing,
                    loop("history", this::sample, HistoryService::untilNextSampleMs),
                    marking,
                    loop(
                            "history-disks",
                            node -> sampler().sampleSlowly(node),
                            HistoryService::untilMidMinuteMs),
                    loop("history-copies", this::copyAndTidy, HistoryService::untilMidMinuteMs));
    private volatile @Nullable DaemonContext context;
    private volatile @Nullable Sampler sampler;
    private volatile boolean recording;
    private long expiredHour;

    private record Sizes(Map<String, Long> byName) {}

    private record Piece(String name, long offset) {}

    private interface Round {
        void run(ClusterNode node) throws IOException, InterruptedException;
    }

    private Loop loop(String name, Round round, LongSupplier pauseMs) {
        Loop.Task task =
                () -> {
                    Optional<ClusterNode> node = daemon().node().get();
                    if (node.isPresent()) {
                        round.run(node.get());
                    }
                };
        return new Loop(name, task, pauseMs)
                .onPlatformThread()
                .retryingAfter(Duration.ofMillis(SAMPLE_MS))
                .expectingOutages();
    }

    private static long untilNextSampleMs() {
        return SAMPLE_MS - System.currentTimeMillis() % SAMPLE_MS + 100;
    }

    /** One such round then falls into each minute, after the others have written the last one. */
    private static long untilMidMinuteMs() {
        long sinceMs = (System.currentTimeMillis() - SAMPLE_MS) % Usage.MINUTE_MS;
        return Usage.MINUTE_MS - sinceMs + SAMPLE_MS / 2;
    }

    private DaemonContext daemon() {
        return Objects.requireNonNull(context);
    }

    private Sampler sampler() {
        return Objects.requireNonNull(sampler);
    }

    @Override
    public void addHandlers(Operations operations, DaemonContext daemon) {
        context = daemon;
        sampler = new Sampler(daemon, recorder);
        logs.addHandlers(operations);
        operations
                .on(SIZES, this::sizes)
                .on(READ, piece -> Bytes.of(files.read(piece.name(), piece.offset())))
                .on(RECENT, startMs -> Bytes.of(recorder.recent(startMs)))
                .on(ApplicationQueries.LAST_MINUTE, _ -> Json.write(lastMinute()))
                .on(ApplicationQueries.LEDGER, _ -> ledger())
                .on(ApplicationQueries.HISTORY, request -> Json.write(report(request)));
    }

    @Override
    public void nodeStarted(ClusterNode node, DaemonContext daemon) {
        var _ =
                node.subscribeState(state -> {
                    if (PlatformService.hasBegun(state) && servers(state).contains(node.self())) {
                        logs.configure(node.self(), state.cib());
                        loops.forEach(Loop::start);
                        marking.wake();
                        observing.wake();
                    }
                });
    }

    private static List<String> servers(ClusterState state) {
        return state.membership().members().stream()
                .filter(member -> member.kind() != Member.Kind.WITNESS)
                .map(Member::name)
                .toList();
    }

    /** The pause makes one round serve the many commits of a release or a failover. */
    private void mark(ClusterNode node) throws IOException, InterruptedException {
        Thread.sleep(Duration.ofSeconds(2));
        sampler().follow(node);
    }

    private void sample(ClusterNode node) throws IOException {
        if (!recording) {
            Logs.createDirectory(DIRECTORY);
            recorder.begin(node.self(), System.currentTimeMillis());
            recording = true;
        }
        try {
            sampler().sample(node);
            availability.observe(node);
        } finally {
            if (recorder.hasEnded(System.currentTimeMillis())) {
                flush();
            }
        }
    }

    private void flush() {
        logs.catchUp();
        try {
            if (recording) {
                recorder.flush(System.currentTimeMillis());
            }
        } catch (IOException full) {
            LOG.debug("cannot write the history: {}", full.getMessage());
        }
    }

    /** The rates of an unfinished minute need the time that it covers. */
    private void flushEarly() throws IOException {
        Optional<ClusterNode> node = daemon().node().get();
        if (recording && node.isPresent()) {
            sampler().sample(node.get());
            availability.observe(node.get());
            flush();
        }
    }

    private Sizes sizes(boolean flushes) throws IOException {
        if (flushes) {
            flushEarly();
        }
        return new Sizes(files.sizes());
    }

    private void copyAndTidy(ClusterNode node) throws IOException, InterruptedException {
        long nowMs = System.currentTimeMillis();
        if (nowMs / Usage.HOUR_MS != expiredHour) {
            expiredHour = nowMs / Usage.HOUR_MS;
            logs.expire();
        }
        for (Callable<Boolean> copy : copies(node, false)) {
            List<Optional<Boolean>> _ =
                    ParallelCalls.invokeAll(List.of(copy), Duration.ofMinutes(1));
        }
        files.tidy(nowMs);
    }

    private List<Callable<Boolean>> copies(ClusterNode node, boolean flushes) {
        ClusterState state = node.state();
        return servers(state).stream()
                .filter(name -> recording && !name.equals(node.self()) && state.isUp(name))
                .<Callable<Boolean>>map(name -> () -> copyFrom(name, flushes))
                .toList();
    }

    private boolean copyFrom(String machine, boolean flushes) throws IOException {
        Map<String, Long> theirs = daemon().pooled().call(machine, SIZES, flushes).byName();
        Map<String, Long> all = new HashMap<>(files.sizes());
        theirs.forEach((name, size) -> all.merge(name, size, Math::max));
        for (String name : files.worthKeeping(all, System.currentTimeMillis())) {
            for (long size = files.size(name);
                    size < theirs.getOrDefault(name, 0L);
                    size = files.size(name)) {
                byte[] piece =
                        daemon().pooled().call(machine, READ, new Piece(name, size)).toArray();
                if (piece.length == 0) {
                    break;
                }
                files.append(name, size, piece);
            }
        }
        return true;
    }

    private UsageReport report(ApplicationQueries.Period period) throws IOException {
        if (period.toMs() > System.currentTimeMillis() - 2 * Usage.MINUTE_MS) {
            flushEarly();
            List<Optional<Boolean>> _ =
                    ParallelCalls.invokeAll(
                            daemon().node().get().map(node -> copies(node, true)).orElse(List.of()),
                            COPY_LIMIT);
        }
        int points = Math.min(period.points(), MAX_POINTS / Math.max(1, sampler().applications()));
        Steps steps = Steps.of(period.fromMs(), period.toMs(), points);
        UsageTotals totals = new UsageTotals(steps);
        files.read(steps, totals);
        return totals.report();
    }

    /** A machine needs a moment to end its minute. */
    private UsageReport lastMinute() throws IOException {
        long startMs =
                ((System.currentTimeMillis() - SAMPLE_MS) / Usage.MINUTE_MS - 1) * Usage.MINUTE_MS;
        List<Callable<Bytes>> calls = new ArrayList<>();
        for (ClusterNode node : daemon().node().get().stream().toList()) {
            servers(node.state()).stream()
                    .filter(node.state()::isUp)
                    .forEach(
                            name -> calls.add(() -> daemon().pooled().call(name, RECENT, startMs)));
        }
        UsageTotals totals = new UsageTotals(new Steps(startMs, Usage.MINUTE_MS, 1));
        for (Optional<Bytes> records : ParallelCalls.invokeAll(calls, COPY_LIMIT)) {
            if (records.isPresent()) {
                UsageCodec.decode(new ByteArrayInputStream(records.get().toArray()), totals);
            }
        }
        return totals.report();
    }

    private String ledger() throws IOException {
        long nowMs = System.currentTimeMillis();
        var month = new ApplicationQueries.Period(nowMs - Steps.KEPT.toMillis(), nowMs, 1);
        return AvailabilityMeter.ledger(report(month).availability());
    }

    @Override
    public List<String> problems() {
        return Stream.concat(
                        Optional.ofNullable(sampler).flatMap(Sampler::overload).stream(),
                        logs.problem().stream())
                .toList();
    }

    @Override
    public void close() {
        loops.forEach(Loop::stop);
        flush();
        logs.close();
    }
}
