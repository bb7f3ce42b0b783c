package io.aplomb.platform.history;

import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.agent.ResourceProcesses;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.daemon.capability.DaemonContext;
import io.aplomb.databases.node.MemberClient;
import io.aplomb.databases.node.SetStore;
import io.aplomb.databases.server.Activity;
import io.aplomb.databases.server.ServerProcesses;
import io.aplomb.host.time.SystemClock;
import io.aplomb.linux.ProcessUsage;
import io.aplomb.platform.compile.Background;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.usage.Mark;
import io.aplomb.platform.usage.Metric;
import io.aplomb.platform.usage.Part;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The periodic measurements of one machine. {@link #sample} and {@link #sampleSlowly} have a thread
 * each, because a database or a disk can hang.
 */
final class Sampler {
    private static final Logger LOG = LoggerFactory.getLogger(Sampler.class);

    /** The size of a database is measured in one of so many slow rounds. */
    private static final int SIZE_ROUNDS = 15;

    private final DaemonContext daemon;
    private final Recorder recorder;
    private final MachineMeter machine = new MachineMeter(Path.of("/proc"));
    private final ProcessMeter processes = new ProcessMeter();
    private final MemoryKills kills = new MemoryKills(MemoryKills::kernelErrors);
    private volatile Optional<String> overload = Optional.empty();
    private long sampledMs = -1;
    private @Nullable ClusterState described;
    private Map<String, Part> resources = Map.of();
    private @Nullable Set<Mark> facts;

    // The following fields belong to the slow thread.
    private final Growth operations = new Growth();
    private final Map<String, Long> sizes = new HashMap<>();
    private int slowRounds;

    Sampler(DaemonContext daemon, Recorder recorder) {
        this.daemon = daemon;
        this.recorder = recorder;
    }

    synchronized void sample(ClusterNode node) throws IOException {
        long nowMs = SystemClock.nowMs();
        long elapsedMs = sampledMs < 0 ? 0 : nowMs - sampledMs;
        sampledMs = nowMs;
        List<ProcessMeter.Program> programs = programs(node);
        Map<Part, Map<Metric, Double>> values = new HashMap<>(processes.measure(programs));
        Map<Metric, Double> whole = machine.measure(elapsedMs);
        values.put(Part.MACHINE, whole);
        recorder.record(usage -> {
            usage.cover(elapsedMs);
            values.forEach(
                    (part, own) -> own.forEach((metric, value) -> usage.add(part, metric, value)));
        });
        for (Part victim :
                kills.victims(programs, whole.getOrDefault(Metric.MEMORY_KILLS, 0.0).intValue())) {
            recorder.record(usage -> usage.add(victim, Metric.MEMORY_KILLS, 1));
        }
        overload = machine.overload(nowMs);
    }

    /** Returns the warning of a lasting overload. Does not block. */
    Optional<String> overload() {
        return overload;
    }

    /** Every node follows the facts, so that a new leader marks the loss of the former one. */
    synchronized void follow(ClusterNode node) throws IOException {
        ClusterState state = node.state();
        if (state == described) {
            return;
        }
        Set<Mark> now = PlatformFacts.of(node, state);
        if (facts != null && node.self().equals(state.leader())) {
            List<Mark> marks = Mark.between(facts, now, System.currentTimeMillis());
            recorder.record(usage -> marks.forEach(usage::add));
        }
        facts = now;
        described = state;
        resources = new HashMap<>();
        for (Instance each : Instance.all(state.cib())) {
            if (!each.isFileServer()) {
                resources.put(each.id(), new Part(Part.Kind.APPLICATION, each.application()));
            }
        }
        Background.all(state.cib()).stream()
                .filter(each -> !each.isJob())
                .forEach(each -> resources.put(each.id(), worker(each.id())));
    }

    /** The resource {@code web.worker-mail.node1.2} belongs to {@code web.worker-mail}. */
    private static Part worker(String resource) {
        return new Part(Part.Kind.WORKER, resource.replaceFirst("^([^.]*\\.[^.]*).*", "$1"));
    }

    private List<ProcessMeter.Program> programs(ClusterNode node) throws IOException {
        follow(node);
        AgentPaths paths = AgentPaths.of("", daemon.state());
        List<ProcessMeter.Program> programs = new ArrayList<>();
        for (Map.Entry<String, Part> each : resources.entrySet()) {
            Set<Integer> pids = new ResourceProcesses(paths, each.getKey()).pids();
            programs.add(
                    new ProcessMeter.Program(
                            each.getKey(), each.getValue(), ProcessUsage.of(pids)));
        }
        for (String set : SetStore.names(node.state())) {
            Part part = new Part(Part.Kind.DATABASE, set);
            programs.add(
                    new ProcessMeter.Program(
                            "db:" + set,
                            part,
                            ProcessUsage.of(ServerProcesses.recorded(set, paths))));
        }
        return programs;
    }

    synchronized int applications() {
        return (int)
                resources.values().stream()
                        .filter(it -> it.kind() == Part.Kind.APPLICATION)
                        .distinct()
                        .count();
    }

    void sampleSlowly(ClusterNode node) throws IOException {
        Map<Part, Double> disks = MachineMeter.disks();
        recorder.record(
                usage -> disks.forEach((disk, used) -> usage.add(disk, Metric.DISK_USED, used)));
        for (String set : SetStore.names(node.state())) {
            try {
                sampleDatabase(node.self(), set);
            } catch (IOException absent) {
                LOG.debug("cannot measure {}: {}", set, absent.getMessage());
            }
        }
        operations.next();
        slowRounds++;
    }

    private void sampleDatabase(String self, String set) throws IOException {
        MemberClient client = new MemberClient(daemon.transport());
        Part part = new Part(Part.Kind.DATABASE, set);
        Activity activity = client.activity(self, set);
        long lagMs = client.status(self, set).lagMs();
        OptionalLong grown = operations.of(set, activity.total());
        double seconds = operations.of("time of " + set, SystemClock.nowMs()).orElse(0) / 1e3;
        recorder.record(usage -> {
            usage.add(part, Metric.CONNECTIONS, (double) activity.connections());
            grown.ifPresent(
                    count -> usage.add(part, Metric.OPERATIONS, count / Math.max(1, seconds)));
            if (lagMs >= 0) {
                usage.add(part, Metric.LAG, (double) lagMs);
            }
        });
        if (slowRounds % SIZE_ROUNDS == 0 || !sizes.containsKey(set)) {
            sizes.put(set, client.sizeBytes(self, set));
        }
        long sizeBytes = sizes.getOrDefault(set, 0L);
        recorder.record(usage -> usage.add(part, Metric.SIZE, (double) sizeBytes));
    }
}
