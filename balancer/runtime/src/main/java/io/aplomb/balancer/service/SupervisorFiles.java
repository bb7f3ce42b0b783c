package io.aplomb.balancer.service;

import io.aplomb.balancer.engine.RouteTable;
import io.aplomb.host.control.RuntimeDirectory;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.process.TemporaryDirectory;
import io.aplomb.host.rpc.Json;
import io.aplomb.linux.ProcessTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A supervisor's private directory. It holds the sockets of the data plane processes and, if these
 * outlive the supervisor, what the next supervisor needs to adopt them. Thread-safe.
 */
final class SupervisorFiles {
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.proxy");
    private static final String WORKERS = "processes.json";
    private static final String DEPLOYMENT = "deployment.json";
    private static final String ROUTES = "routes.json";
    private static final Pattern MASTER_DIRECTORY =
            Pattern.compile("aplomb-master-([0-9]{1,9})-.*");

    private final Path directory;
    private final boolean persistent;
    private boolean deleted;

    private record Processes(List<WorkerProcess.Identity> processes) {}

    private SupervisorFiles(Path directory, boolean persistent) {
        this.directory = directory;
        this.persistent = persistent;
    }

    /** Opens the directory that successive supervisors share. */
    static SupervisorFiles persistent(Path runtimeDirectory, DataPlane.Kind kind)
            throws IOException {
        Path directory =
                runtimeDirectory.resolve("data-plane-" + kind.name().toLowerCase(Locale.ROOT));
        RuntimeDirectory.create(runtimeDirectory);
        RuntimeDirectory.create(directory);
        return new SupervisorFiles(directory, true);
    }

    /** Creates a directory for a stand-alone master, and removes those of killed masters. */
    static SupervisorFiles temporary(Map<String, String> environment) throws IOException {
        String prefix = "aplomb-master-" + ProcessHandle.current().pid() + "-";
        Optional<Path> runtime = RuntimeDirectory.of(environment);
        try {
            if (runtime.isPresent()) {
                RuntimeDirectory.create(runtime.get());
                removeAbandoned(runtime.get());
                return new SupervisorFiles(Files.createTempDirectory(runtime.get(), prefix), false);
            }
        } catch (IOException unusable) {
            LOG.debug("{}: {}", runtime, unusable.toString());
        }
        return new SupervisorFiles(TemporaryDirectory.create(prefix), false);
    }

    private static void removeAbandoned(Path parent) throws IOException {
        try (Stream<Path> entries = Files.list(parent)) {
            for (Path entry : entries.toList()) {
                Matcher name = MASTER_DIRECTORY.matcher(String.valueOf(entry.getFileName()));
                if (name.matches()
                        && ProcessTable.running(Integer.parseInt(name.group(1))).isEmpty()) {
                    delete(entry);
                }
            }
        }
    }

    /** Returns an unused path for the socket of a process. */
    Path newSocket() {
        return directory.resolve(UUID.randomUUID() + ".socket");
    }

    /** Returns the processes, of which the last was accepting connections. */
    List<WorkerProcess.Identity> workers() {
        return read(WORKERS, Processes.class).map(Processes::processes).orElse(List.of());
    }

    Optional<Deployment> deployment() {
        return read(DEPLOYMENT, Deployment.class);
    }

    RouteTable routes() {
        return read(ROUTES, RouteTable.class).orElse(RouteTable.EMPTY);
    }

    void save(List<WorkerProcess.Identity> workers) {
        write(WORKERS, () -> new Processes(workers));
    }

    void save(Deployment deployment) {
        write(DEPLOYMENT, () -> deployment);
    }

    /** Saves the routes that are current once it is this caller's turn. */
    void saveRoutes(Supplier<RouteTable> routes) {
        write(ROUTES, routes);
    }

    private <T> Optional<T> read(String name, Class<T> type) {
        try {
            return Optional.of(Json.read(Files.readString(directory.resolve(name)), type));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IOException unusable) {
            LOG.warn("{} is ignored: {}", directory.resolve(name), unusable.getMessage());
            return Optional.empty();
        }
    }

    private synchronized void write(String name, Supplier<?> value) {
        try {
            if (persistent && !deleted) {
                AtomicFile.writeSecret(
                        directory.resolve(name),
                        Json.write(value.get()).getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException failure) {
            LOG.warn("{} cannot be written: {}", directory.resolve(name), failure.toString());
        }
    }

    synchronized void delete() {
        deleted = true;
        delete(directory);
    }

    /** Deletes a private directory that has no subdirectories. */
    static void delete(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.toList()) {
                Files.deleteIfExists(entry);
            }
            Files.delete(directory);
        } catch (IOException failure) {
            LOG.debug("cannot remove {}: {}", directory, failure.toString());
        }
    }
}
