package io.aplomb.balancer.service;

import static io.aplomb.host.rpc.Operation.EMPTY;

import io.aplomb.api.route.Route;
import io.aplomb.balancer.engine.RouteTable;
import io.aplomb.balancer.service.WorkerCommand.Launch;
import io.aplomb.balancer.service.WorkerProtocol.Applied;
import io.aplomb.balancer.tls.PrivilegedFileSet;
import io.aplomb.balancer.transport.SocketTransfer;
import io.aplomb.host.control.ProcessRegistry;
import io.aplomb.host.process.Daemon;
import io.aplomb.host.process.TemporaryDirectory;
import io.aplomb.host.rpc.DescriptorConnection;
import io.aplomb.host.rpc.Message;
import io.aplomb.host.rpc.Operation;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.UnixSockets;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The processes of one data plane: one that accepts connections, and those that it has replaced and
 * that still finish theirs. All of them receive the routes. Thread-safe; the supervisor serializes
 * the methods that start or stop processes.
 */
final class Workers {
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.proxy");

    /** Below the kernel's limit of 253 descriptors in one message. */
    private static final int LOGS_PER_MESSAGE = 200;

    private static final Duration SPARE_LIFETIME = Duration.ofSeconds(10);

    private final Supervisor.Options options;
    private final SupervisorFiles files;
    private final Runnable onExit;
    private final List<WorkerProcess> all = new CopyOnWriteArrayList<>();
    private final AtomicReference<@Nullable WorkerProcess> serving = new AtomicReference<>();
    private final AtomicReference<RouteTable> routes;
    private final AtomicReference<@Nullable Spawned> spare = new AtomicReference<>();

    /** A process that does not serve yet, and the directory of its native libraries. */
    private record Spawned(WorkerProcess worker, Confinement confinement, Path temporary) {}

    /**
     * @param onExit called on a thread of its own after any process has exited
     */
    Workers(Supervisor.Options options, SupervisorFiles files, Runnable onExit) {
        this.options = options;
        this.files = files;
        this.onExit = onExit;
        this.routes = new AtomicReference<>(files.routes());
    }

    Optional<WorkerProcess> serving() {
        return Optional.ofNullable(serving.get());
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    void routes(List<Route> latest) {
        RouteTable before = routes.getAndUpdate(table -> table.update(latest));
        if (!before.equals(routes.get())) {
            all.forEach(WorkerProcess::routesChanged);
            Thread.startVirtualThread(() -> files.saveRoutes(routes::get));
        }
    }

    /**
     * Adopts the processes of an earlier supervisor, and takes the sockets of the newest that still
     * has them. A supervisor that died during a replacement may have left several that accept.
     */
    void adopt(ListeningSockets sockets) {
        List<WorkerProcess> found =
                files.workers().stream()
                        .flatMap(each -> WorkerProcess.adopt(each).stream())
                        .toList();
        all.addAll(found);
        for (WorkerProcess worker : found.reversed()) {
            try {
                if (serving.get() == null) {
                    takeSockets(worker, sockets);
                } else {
                    retire(worker);
                }
            } catch (IOException unusable) {
                LOG.warn(
                        "stopping data plane {}: {}",
                        worker.identity().pid(),
                        unusable.getMessage());
                WorkerProcess.stopAll(List.of(worker));
            }
        }
        found.forEach(worker -> worker.monitor(routes::get, this::exited));
    }

    private void takeSockets(WorkerProcess worker, ListeningSockets sockets) throws IOException {
        Message<WorkerProtocol.SocketNames> held =
                worker.exchange(WorkerProtocol.SOCKETS, Message.of(EMPTY));
        sockets.addAll(held.value().names(), held.descriptors());
        if (!held.value().retired()) {
            serving.set(worker);
        }
    }

    /** Starts a process. If it serves, the previous one finishes its connections. */
    Applied start(
            Deployment deployment, ListeningSockets sockets, Message<WorkerProtocol.LogPaths> logs)
            throws IOException {

        Spawned next = spare.get();
        if (next == null
                || !next.confinement().equals(deployment.confinement())
                || !spare.compareAndSet(next, null)) {
            next = spawn(deployment);
        }
        try {
            if (options.master().isEmpty()) {
                ProcessRegistry.register(
                        options.setup().environment(),
                        "proxy",
                        next.worker().identity().pid(),
                        options.setup().files());
            }
            return activate(next.worker(), deployment, sockets, logs);
        } finally {
            SupervisorFiles.delete(next.temporary());
        }
    }

    /**
     * Starts a process without any socket for the next {@link #start}, unless one is waiting. It is
     * stopped if it is not needed soon.
     */
    void prepare(Deployment deployment) throws IOException {
        if (spare.get() == null) {
            Spawned next = spawn(deployment);
            spare.set(next);
            Thread.ofPlatform()
                    .daemon()
                    .name("data-plane-spare")
                    .start(() -> keep(next, deployment));
        }
    }

    private void keep(Spawned next, Deployment deployment) {
        try {
            next.worker().call(WorkerProtocol.PREPARE, deployment);
            Thread.sleep(SPARE_LIFETIME);
        } catch (IOException failure) {
            LOG.debug("the spare data plane has failed: {}", failure.getMessage());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        discard(next);
    }

    private void discard(@Nullable Spawned unused) {
        if (unused != null && spare.compareAndSet(unused, null)) {
            WorkerProcess.stopAll(List.of(unused.worker()));
            SupervisorFiles.delete(unused.temporary());
        }
    }

    private Spawned spawn(Deployment deployment) throws IOException {
        Launch launch = options.master().isPresent() ? Launch.STAND_ALONE : Launch.HOSTED;
        Path temporary = TemporaryDirectory.create("aplomb-libraries-");
        try {
            WorkerProcess worker =
                    WorkerProcess.spawn(deployment, launch, files.newSocket(), temporary);
            all.add(worker);
            save();
            worker.monitor(routes::get, this::exited);
            return new Spawned(worker, deployment.confinement(), temporary);
        } catch (IOException failure) {
            SupervisorFiles.delete(temporary);
            throw failure;
        }
    }

    private Applied activate(
            WorkerProcess worker,
            Deployment deployment,
            ListeningSockets sockets,
            Message<WorkerProtocol.LogPaths> logs)
            throws IOException {
        boolean serves = false;
        try {
            worker.sendRoutes(routes::get);
            sendLogs(worker, logs);
            Applied applied = sendStart(worker, deployment, sockets);
            serves = applied.result().applied();
            return applied;
        } catch (EOFException | SystemCallException lost) {
            throw worker.explain(lost);
        } finally {
            if (serves) {
                Optional.ofNullable(serving.getAndSet(worker)).ifPresent(Workers::retire);
                if (!all.contains(worker)) {
                    exited(worker);
                }
            } else {
                WorkerProcess.stopAll(List.of(worker));
            }
        }
    }

    private Applied sendStart(WorkerProcess worker, Deployment deployment, ListeningSockets sockets)
            throws IOException {
        List<Integer> descriptors = new ArrayList<>(sockets.descriptors());
        List<Integer> toMaster = new ArrayList<>();
        int master = 0;
        if (options.master().isPresent()) {
            List<Integer> pair = UnixSockets.pair();
            new DescriptorConnection(pair.getFirst()).serve(options.master().get());
            toMaster.add(pair.getLast());
            master = Math.toIntExact(ProcessHandle.current().pid());
        }
        descriptors.addAll(toMaster);
        boolean background = master != 0 && Daemon.isChild(options.setup().environment());
        try {
            WorkerProtocol.Start start =
                    new WorkerProtocol.Start(deployment, sockets.names(), master, background);
            return valueOf(
                    worker.exchange(WorkerProtocol.START, new Message<>(start, descriptors)));
        } finally {
            SocketTransfer.closeAll(toMaster);
        }
    }

    /** Gives log files to all processes, including those that are being replaced. */
    void sendLogs(Message<WorkerProtocol.LogPaths> logs) {
        for (WorkerProcess worker : all) {
            try {
                sendLogs(worker, logs);
            } catch (IOException failure) {
                LOG.debug(
                        "log files for data plane {}: {}",
                        worker.identity().pid(),
                        failure.getMessage());
            }
        }
    }

    private static void sendLogs(WorkerProcess worker, Message<WorkerProtocol.LogPaths> logs)
            throws IOException {
        for (int from = 0; from < logs.descriptors().size(); from += LOGS_PER_MESSAGE) {
            int to = Math.min(from + LOGS_PER_MESSAGE, logs.descriptors().size());
            SocketTransfer.closeAll(
                    worker.exchange(
                                    WorkerProtocol.LOGS,
                                    new Message<>(
                                            new WorkerProtocol.LogPaths(
                                                    logs.value().paths().subList(from, to)),
                                            logs.descriptors().subList(from, to)))
                            .descriptors());
        }
    }

    /** Makes a running process load a configuration. */
    Applied load(WorkerProcess worker, PrivilegedFileSet supplied, ListeningSockets sockets)
            throws IOException {
        WorkerProtocol.Load load =
                new WorkerProtocol.Load(options.setup(), supplied, sockets.names());
        return valueOf(
                worker.exchange(WorkerProtocol.LOAD, new Message<>(load, sockets.descriptors())));
    }

    private static Applied valueOf(Message<Applied> response) {
        SocketTransfer.closeAll(response.descriptors());
        return response.value();
    }

    private static void retire(WorkerProcess worker) {
        try {
            worker.call(WorkerProtocol.RETIRE, EMPTY);
        } catch (IOException failure) {
            // A process without connections may exit before it replies.
            LOG.debug("stopping data plane {}: {}", worker.identity().pid(), failure.getMessage());
            WorkerProcess.stopAll(List.of(worker));
        }
    }

    /** Sends a request to the process that serves, if any. Returns whether it was answered. */
    <Q> boolean send(Operation<Q, Operation.Empty> operation, Q request) {
        WorkerProcess worker = serving.get();
        try {
            return worker != null && worker.call(operation, request).equals(EMPTY);
        } catch (IOException failure) {
            LOG.debug(
                    "the data plane did not answer '{}': {}",
                    operation.name(),
                    failure.getMessage());
            return false;
        }
    }

    private void exited(WorkerProcess worker) {
        all.remove(worker);
        serving.compareAndSet(worker, null);
        save();
        onExit.run();
    }

    private synchronized void save() {
        files.save(all.stream().map(WorkerProcess::identity).toList());
    }

    void stop() {
        discard(spare.get());
        WorkerProcess.stopAll(List.copyOf(all));
    }

    void release() {
        discard(spare.get());
        all.forEach(WorkerProcess::release);
        serving.set(null);
        files.saveRoutes(routes::get);
    }
}
