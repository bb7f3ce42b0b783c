package io.aplomb.storage.volume.node;

import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.agent.ResourceAgent;
import io.aplomb.cluster.controller.NodeSession;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.host.control.MachineStreams;
import io.aplomb.host.rpc.Operations;
import io.aplomb.host.time.Loop;
import io.aplomb.host.time.Poll;
import io.aplomb.storage.gluster.GlusterTls;
import io.aplomb.storage.gluster.MountPoint;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.Volume;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The volumes of this machine: it supervises their bricks, and serves the requests of {@code aplomb
 * volume}. Thread-safe.
 *
 * <p>Bricks are not cluster resources. They need no lease, since Gluster has its own quorum, and a
 * witness, which runs no resources, has the arbiter.
 */
public final class Volumes implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Volumes.class);
    private static final long INTERVAL_MS = 1_000;

    /** A node renews its certificate a year before it expires, so the copy need not hurry. */
    private static final long REFRESH_ROUNDS = 60;

    private final Path state;
    private final GlusterTls tls;
    private final Map<String, Supervisor> supervisors = new ConcurrentHashMap<>();
    private volatile Supplier<Optional<ClusterNode>> nodes = Optional::empty;
    private final LostMachines lost = new LostMachines(() -> nodes.get());
    private final Map<MountPoint, MountMonitor> mounts = new HashMap<>(); // guarded by this

    /** Keeps a mount from being covered while the cluster makes or removes it. */
    private final Lock mounting = new ReentrantLock();

    private volatile @Nullable Loop loop;
    private long rounds; // guarded by this

    /** Creates the volumes of the node that has a state directory. */
    public Volumes(Path state) {
        this.state = state;
        this.tls = new GlusterTls(state);
    }

    /**
     * Passes the node's current certificates on to Gluster. A node starts again in each step of a
     * rotation.
     */
    private void refreshCertificates() {
        try {
            tls.refresh();
        } catch (IOException failed) {
            LOG.warn("cannot update Gluster's certificates: {}", failed.getMessage());
        }
    }

    /** Returns the resource agents that mount and export volumes. */
    public List<ResourceAgent> agents() {
        return List.of(new VolumeAgent(this), new ExportAgent(this));
    }

    /**
     * Starts the supervision.
     *
     * @param running supplies this machine's node, while it is running
     */
    public synchronized void start(
            Supplier<Optional<ClusterNode>> running, ServerClient peers, MachineStreams streams) {
        nodes = running;
        loop = new Loop("volumes", () -> follow(peers, streams), this::pauseMs);
        loop.start();
    }

    /** Follows a node that has just started. */
    public void attach(ClusterNode node) {
        refreshCertificates();
        Runnable resume = () -> Optional.ofNullable(loop).ifPresent(Loop::resume);
        node.subscribeState(_ -> resume.run());
        node.subscribeState(lost::stateChanged);
        resume.run();
    }

    private long pauseMs() {
        return nodes.get().filter(node -> new VolumeStore(node).all().isEmpty()).isPresent()
                ? Loop.UNTIL_WOKEN
                : INTERVAL_MS;
    }

    private synchronized void follow(ServerClient peers, MachineStreams streams)
            throws IOException, InterruptedException {
        if (loop == null) {
            return;
        }
        if (rounds++ % REFRESH_ROUNDS == 0 && nodes.get().isPresent()) {
            refreshCertificates();
        }
        supervisors.values().removeIf(Supervisor::hasEnded);
        Optional<VolumeStore> store = nodes.get().map(VolumeStore::new);
        if (store.isPresent()) {
            supervise(store.get(), peers, streams);
            checkMounts(store.get());
        }
    }

    private void checkMounts(VolumeStore store) throws IOException, InterruptedException {
        VolumeResources resources = new VolumeResources(store.node().state());
        String self = store.node().self();
        NodeSession session = store.node().state().session(self);
        Set<String> unmanaged = session == null ? Set.of() : session.terms().unguarded();
        Map<MountPoint, Volume> points = new HashMap<>();
        for (Volume volume : store.all()) {
            String name = volume.name();
            if (!unmanaged.contains(name) && resources.runningOn(name).contains(self)) {
                resources
                        .directory(name)
                        .map(directory -> new MountPoint(Path.of(directory).normalize()))
                        .ifPresent(point -> points.put(point, store.reachable(volume)));
            }
        }
        mounts.keySet().retainAll(points.keySet());
        for (Map.Entry<MountPoint, Volume> each : points.entrySet()) {
            MountMonitor monitor = mounts.computeIfAbsent(each.getKey(), MountMonitor::new);
            Volume volume = each.getValue();
            monitor.killIfHung();
            // Until a new client has reached the bricks, the accesses wait for it.
            if (volume.isComplete() && mounting.tryLock()) {
                try {
                    monitor.coverIfOutdated(volume, resources.isCached(volume.name()));
                } finally {
                    mounting.unlock();
                }
            }
        }
    }

    private void supervise(VolumeStore store, ServerClient peers, MachineStreams streams) {
        Function<Brick, BrickTransfer> transfers =
                brick ->
                        new BrickTransfer(
                                brick, streams, AgentPaths.of(store.node().self(), state));
        for (Volume volume : store.all()) {
            lost.start();
            if (volume.nodes().contains(store.node().self())) {
                supervisors.computeIfAbsent(
                        volume.name(),
                        name -> Supervisor.start(name, nodes, peers, tls, transfers));
            }
        }
    }

    /**
     * Waits for the node, and returns the store. An action can arrive while the daemon is still
     * starting its node. Its timeout ends the wait.
     */
    VolumeStore awaitStore() throws InterruptedException {
        Poll poll = new Poll(Poll.UNTIL_INTERRUPTED);
        Optional<ClusterNode> node = nodes.get();
        while (node.isEmpty() && poll.pause()) {
            node = nodes.get();
        }
        return new VolumeStore(node.orElseThrow());
    }

    /**
     * Prepares this machine for being a client of a volume, and returns the hosts from which it can
     * be mounted, the online ones first.
     */
    List<String> prepareClient(String name) throws IOException, InterruptedException {
        VolumeStore store = awaitStore();
        Volume volume =
                store.find(name)
                        .orElseThrow(() ->
                                new IOException(
                                        "there is no volume '%s'; see aplomb volume create"
                                                .formatted(name)));
        if (volume.hasManagementTls()) {
            tls.enable();
        }
        return store.reachable(volume).hosts();
    }

    void mount(String name, MountPoint point) throws IOException, InterruptedException {
        List<String> hosts = prepareClient(name);
        boolean cached = new VolumeResources(awaitStore().node().state()).isCached(name);
        mounting.lockInterruptibly();
        try {
            point.mount(name, hosts, cached);
        } finally {
            mounting.unlock();
        }
    }

    void unmount(MountPoint point) throws IOException, InterruptedException {
        mounting.lockInterruptibly();
        try {
            point.unmount();
        } finally {
            mounting.unlock();
        }
    }

    /**
     * Waits until the heals have ended for which this machine has the only good copy. It returns at
     * once after {@link #close}, as in a restart of the daemon.
     */
    public void awaitHeals() {
        if (loop != null) {
            nodes.get().map(VolumeStore::new).map(Handover::new).ifPresent(Handover::await);
        }
    }

    /** Returns what the administrator must correct on this machine. It does not block. */
    public List<String> problems() {
        return supervisors.values().stream().flatMap(each -> each.problems().stream()).toList();
    }

    /** Adds the handlers of the requests that {@link ServerClient} sends. */
    public void addHandlers(Operations operations) {
        requests().addHandlers(operations);
    }

    /** Returns the services of the streams that fill bricks. */
    public Map<String, MachineStreams.Service> streams() {
        return requests().streams(state);
    }

    /** Returns the way in which a node writes restored files directly to the bricks. */
    public VolumeSeeding.Factory seedings(
            ClusterNode node, ServerClient peers, MachineStreams streams) {
        SeedStream.Opener opener =
                (server, request) ->
                        server.equals(node.self())
                                ? SeedStream.toSelf(server, link -> requests().seed(request, link))
                                : SeedStream.toOther(server, streams, request);
        return name -> new VolumeSeeding(new VolumeStore(node), peers, opener, name);
    }

    private ServerRequests requests() {
        return new ServerRequests(() -> nodes.get(), supervisors, tls);
    }

    /** Ends the supervision. The bricks and the mounts keep running. */
    @Override
    public synchronized void close() {
        Optional.ofNullable(loop).ifPresent(Loop::stop);
        loop = null;
        lost.close();
        supervisors.values().forEach(Supervisor::stop);
    }
}
