package io.aplomb.platform.operations;

import io.aplomb.api.platform.ProxyStatus;
import io.aplomb.cluster.agent.Preparation;
import io.aplomb.cluster.cli.LiveCluster;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.model.SafetySettings;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.LostNodes;
import io.aplomb.daemon.capability.DaemonContext;
import io.aplomb.daemon.capability.DaemonService;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.host.control.ParallelCalls;
import io.aplomb.host.time.Loop;
import io.aplomb.host.time.Pauses;
import io.aplomb.host.time.SystemClock;
import io.aplomb.linux.netlink.TcpSockets;
import io.aplomb.platform.compile.BalancerFile;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.entry.EntryReports;
import io.aplomb.platform.entry.EntryState;
import io.aplomb.platform.entry.EntryWatch;
import io.aplomb.platform.entry.EntryWatch.Attempt;
import io.aplomb.platform.entry.EntryWatch.Port;
import io.aplomb.platform.model.Entry;
import io.aplomb.platform.node.ApplicationService;
import io.aplomb.platform.node.MachineClient;
import io.aplomb.platform.node.PlatformService;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The service that requests each entry of a platform as a client would, and publishes its {@link
 * EntryWatch}'s result. If the other machines find this machine's entry faulty, and another is not,
 * it sets {@link ProxyStatus#YIELD_ATTRIBUTE}, which moves the address. Thread-safe.
 */
public final class EntryService implements DaemonService {
    private static final Logger LOG = LoggerFactory.getLogger(EntryService.class);

    /** Longer than a round, so that the reports on a fault that all entries have are complete. */
    private static final long YIELD_DELAY_MS = 1_500;

    private static final long FAULTY_PAUSE_MS = 250;
    private static final Duration ROUND_LIMIT = Duration.ofMillis(2L * EntryProbe.TIMEOUT_MS);

    private final Loop loop =
            new Loop("entry-checks", this::round, this::pauseMs)
                    .retryingAfter(Duration.ofMillis(EntryWatch.ROUND_MS))
                    .expectingOutages();
    private volatile @Nullable DaemonContext context;

    // The following fields belong to the loop.
    private @Nullable EntryWatch watch;
    private @Nullable Targets targets;
    private long nextRoundMs = SystemClock.nowMs();
    private long bestUntilMs = SystemClock.nowMs();
    private boolean hasBetterMachine;

    /** The requests of each round in one state. An idle cluster keeps its state for many rounds. */
    private record Targets(ClusterState state, List<Callable<Attempt>> requests, long silenceMs) {
        static Targets in(ClusterState state) {
            Element cib = state.cib();
            List<Callable<Attempt>> requests = new ArrayList<>();
            Map<String, String> files = ApplicationService.balancerFiles(state);
            for (Member member : state.membership().members()) {
                String name = member.name();
                String file = files.getOrDefault(name, "");
                boolean withdrawn =
                        state.isStandby(name) && new BalancerFile(file).checkDelay().isPresent();
                if (!file.contains("monitor-uri " + Entry.HEALTH)
                        || withdrawn
                        || !(has(state, name, ProxyStatus.NODE_ATTRIBUTE)
                                || has(state, name, ProxyStatus.YIELD_ATTRIBUTE))) {
                    continue;
                }
                List<String> addresses = new ArrayList<>(List.of(member.addresses().getFirst()));
                heldAddress(state, cib, name).ifPresent(addresses::add);
                for (String address : addresses) {
                    requests.add(request(name, new Port(address, Entry.HTTP_PORT)));
                    if (file.contains(":" + Entry.HTTPS_PORT + " ssl ")) {
                        requests.add(request(name, new Port(address, Entry.HTTPS_PORT)));
                    }
                }
            }
            return new Targets(state, requests, SafetySettings.of(cib).settings().silenceMs());
        }

        /** A provider's address is left out, because it can take long to follow a move. */
        private static Optional<String> heldAddress(
                ClusterState state, Element cib, String machine) {
            var routes = state.routes().resources().get(Desired.ADDRESS);
            if (routes == null
                    || routes.instances().stream()
                            .noneMatch(holder -> holder.node().equals(machine))) {
                return Optional.empty();
            }
            return Definition.find(cib, Desired.ADDRESS)
                    .map(Definition::parameters)
                    .filter(parameters -> !parameters.containsKey("move_command"))
                    .map(parameters -> parameters.get("ip"));
        }

        private static Callable<Attempt> request(String machine, Port port) {
            boolean plain = port.number() == Entry.HTTP_PORT;
            return () ->
                    new Attempt(
                            machine,
                            port,
                            EntryProbe.attempt(port.address(), port.number(), plain));
        }
    }

    private static boolean has(ClusterState state, String machine, String attribute) {
        return state.isUp(machine) && state.transientAttribute(machine, attribute) != null;
    }

    @Override
    public Optional<Preparation> preparation() {
        return Optional.of(
                new InstancePreparation(
                        () -> Optional.ofNullable(context).flatMap(daemon -> daemon.node().get())));
    }

    @Override
    public void start(DaemonContext daemon) {
        context = daemon;
    }

    @Override
    public void nodeStarted(ClusterNode node, DaemonContext daemon) {
        LostNodes.subscribe(node, EntryService::endRequests);
        var _ =
                node.subscribeState(state -> {
                    if (PlatformService.isApplied(state)) {
                        loop.start();
                    }
                    if (EntryReports.in(state).faults().containsKey(node.self())) {
                        loop.wake();
                    }
                });
    }

    /**
     * Aborts the connections to the instances of a lost machine. A request that an instance has
     * acknowledged would otherwise wait for the application's whole timeout.
     */
    private static void endRequests(Set<InetAddress> machine, ClusterState state)
            throws IOException {
        Set<Integer> ports =
                Instance.all(state.cib()).stream().map(Instance::port).collect(Collectors.toSet());
        if (!ports.isEmpty()) {
            TcpSockets.abortToPorts(ports, machine::contains);
        }
    }

    private long pauseMs() {
        long leftMs = Math.max(1, nextRoundMs - SystemClock.nowMs());
        return hasBetterMachine ? Math.min(FAULTY_PAUSE_MS, leftMs) : leftMs;
    }

    private void round() throws IOException, InterruptedException {
        long nowMs = SystemClock.nowMs();
        boolean due = nowMs >= nextRoundMs;
        nextRoundMs = due ? nowMs + EntryWatch.ROUND_MS : nextRoundMs;
        ClusterNode node = Objects.requireNonNull(context).node().get().orElse(null);
        if (node == null || !node.state().isUp(node.self()) || !node.view().hasQuorum()) {
            watch = null;
            hasBetterMachine = false;
            return;
        }
        decide(node, nowMs);
        if (due && node.state().membership().members().size() > 1) {
            observe(node);
        }
    }

    /**
     * Yields the address once another machine has been better for a while, until the fault ends.
     */
    private void decide(ClusterNode node, long nowMs) throws IOException, InterruptedException {
        ClusterState state = node.state();
        EntryReports reports = EntryReports.in(state);
        Set<String> candidates = new HashSet<>(state.sessions().keySet());
        candidates.removeIf(machine -> !has(state, machine, ProxyStatus.NODE_ATTRIBUTE));
        boolean yields = has(state, node.self(), ProxyStatus.YIELD_ATTRIBUTE);
        if (!hasBetterMachine) {
            bestUntilMs = nowMs;
        }
        hasBetterMachine = !yields && reports.hasBetterMachine(node.self(), candidates);
        String fault = reports.faults().get(node.self());
        // The observer of a missing instance has already compared the entries in each round.
        long delayMs = reports.reachesNoInstance(node.self()) ? 0 : YIELD_DELAY_MS;
        if (hasBetterMachine && nowMs - bestUntilMs >= delayMs) {
            LOG.warn("this machine yields the entry address, because {}", fault);
            publish(node, ProxyStatus.YIELD_ATTRIBUTE, "true");
        } else if (yields && fault == null) {
            LOG.info("this machine can have the entry address again");
            publish(node, ProxyStatus.YIELD_ATTRIBUTE, "");
        }
    }

    private void observe(ClusterNode node) throws IOException, InterruptedException {
        ClusterState state = node.state();
        if (targets == null || !targets.state().equals(state)) {
            targets = Targets.in(state);
        }
        if (watch == null) {
            watch =
                    new EntryWatch(
                            EntryReports.in(state)
                                    .byObserver()
                                    .getOrDefault(node.self(), Map.of()));
        }
        List<Attempt> attempts = results(targets.requests());
        // Faults are timed by counting rounds, so only a round without any may be shortened.
        if (attempts.stream().allMatch(each -> each.outcome() == EntryWatch.Outcome.SERVED)) {
            Duration pause = Pauses.aligned(Duration.ofMillis(EntryWatch.ROUND_MS));
            nextRoundMs = Math.min(nextRoundMs, SystemClock.nowMs() + pause.toMillis());
        }
        boolean instanceServes = EntryWatch.balancersDisagree(attempts) && anyInstanceServes(node);
        Map<String, EntryState> report =
                watch.update(attempts, instanceServes, targets.silenceMs());
        // A request to this machine does not pass its network interface.
        report.remove(node.self());
        publish(node, EntryReports.ATTRIBUTE, EntryReports.encode(report));
    }

    private boolean anyInstanceServes(ClusterNode node) {
        MachineClient local =
                new MachineClient(Objects.requireNonNull(context).pooled(), node.self());
        List<Callable<Boolean>> checks = new ArrayList<>();
        for (Instance instance : Instance.all(node.state().cib())) {
            if (!instance.isFileServer()) {
                checks.add(() -> local.check(instance).isEmpty());
            }
        }
        return results(checks).contains(true);
    }

    private static <T> List<T> results(List<Callable<T>> calls) {
        return ParallelCalls.invokeAll(calls, ROUND_LIMIT).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** Sets an attribute of this node unless it has the value. An empty value removes it. */
    private static void publish(ClusterNode node, String attribute, String value)
            throws IOException, InterruptedException {
        String wanted = value.isEmpty() ? null : value;
        try {
            if (!Objects.equals(wanted, node.state().transientAttribute(node.self(), attribute))) {
                LiveCluster.submit(node, new Command.SetAttribute(node.self(), attribute, wanted));
            }
        } catch (CommandFailure refused) {
            throw new IOException(refused.reason(), refused);
        }
    }

    @Override
    public void stopping() {
        loop.stop();
    }

    @Override
    public void close() {
        loop.stop();
    }
}
