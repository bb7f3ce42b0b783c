package io.aplomb.daemon.service;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.api.route.Route;
import io.aplomb.balancer.service.DataPlane;
import io.aplomb.base.hash.XxHash;
import io.aplomb.daemon.cache.CacheReplication;
import io.aplomb.host.control.ControlSocket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The load balancer or cache of one file, which runs in a data plane process. */
final class BalancerComponent implements Component {
    /** The user for a configuration that names none. The packages create it. */
    private static final String USER = "aplomb";

    /** The optional file beside default.vcl that holds the options of varnishd. */
    private static final String VCL_PARAMETERS = "varnish.params";

    private final DataPlane.Kind kind;
    private final Path directory;
    private final Path runtimeDirectory;
    private final Map<String, String> environment;
    private final Supplier<CacheReplication> caches;
    private final Object routesLock = new Object();
    private volatile @Nullable Running running;

    /** The last routes of the cluster; null until it has sent any. Guarded by the lock. */
    private @Nullable List<Route> routes;

    /** The data plane of a removed file, which may still be finishing its requests. */
    private @Nullable DataPlane draining;

    private record Running(List<Path> files, DataPlane plane, ControlSocket socket) {}

    /**
     * @param directory the configuration directory
     * @param runtimeDirectory where the next daemon finds the data plane
     */
    BalancerComponent(
            DataPlane.Kind kind,
            Path directory,
            Path runtimeDirectory,
            Map<String, String> environment,
            Supplier<CacheReplication> caches) {
        this.caches = caches;
        this.kind = kind;
        this.directory = directory;
        this.runtimeDirectory = runtimeDirectory;
        this.environment = environment;
    }

    @Override
    public ActionOutcome apply(Path file) throws IOException {
        String digest = Long.toHexString(XxHash.hash64(Files.readAllBytes(file), 0));
        ActionOutcome outcome = load(files(file));
        if (outcome.done()) {
            caches.get().setConfiguration(kind.name(), digest);
        }
        return outcome;
    }

    private ActionOutcome load(List<Path> files) throws IOException {
        Running before = running;
        if (before != null && before.files().equals(files)) {
            return before.plane().reload();
        }
        // Adopting the data plane with the other files keeps its sockets and connections.
        detach();
        DataPlane plane =
                DataPlane.startOrAdopt(
                        new DataPlane.Settings(kind, files, runtimeDirectory, USER, environment));
        Running started =
                new Running(files, plane, ControlSocket.openHosted(environment, "proxy", plane));
        synchronized (routesLock) {
            running = started;
            if (routes != null) {
                plane.routes(routes);
            }
        }
        caches.get().attach(kind.name(), plane.cacheReplica());
        return plane.refusal()
                .map(why -> new ActionOutcome(false, why))
                .orElse(new ActionOutcome(true, ""));
    }

    private List<Path> files(Path file) throws IOException {
        Path parameters = directory.resolve(VCL_PARAMETERS);
        return kind == DataPlane.Kind.VCL && Files.exists(parameters)
                ? List.of(file, parameters.toRealPath())
                : List.of(file);
    }

    /** Passes routes to the data plane, now or when it starts. Thread-safe; does not block. */
    void routes(List<Route> next) {
        synchronized (routesLock) {
            routes = next;
            Running current = running;
            if (current != null) {
                current.plane().routes(next);
            }
        }
    }

    /** Returns the data plane, if it is running. Thread-safe. */
    Optional<DataPlane> plane() {
        return Optional.ofNullable(running).map(Running::plane);
    }

    @Override
    public boolean isRunning() {
        return running != null;
    }

    /** A cache finishes its requests, because the balancer in front of it goes on serving. */
    @Override
    public void remove() throws IOException {
        if (kind == DataPlane.Kind.VCL && isRunning()) {
            DataPlane plane = release().orElseThrow();
            draining = plane;
            plane.drain();
        } else if (draining == null) {
            stop();
        }
    }

    @Override
    public void stop() throws IOException {
        Optional<DataPlane> plane = release();
        if (plane.isPresent()) {
            plane.get().stop();
        } else {
            DataPlane.stopAbandoned(kind, runtimeDirectory);
        }
    }

    @Override
    public void detach() {
        release().ifPresent(DataPlane::detach);
    }

    private Optional<DataPlane> release() {
        Running before = running;
        running = null;
        if (before == null) {
            Optional<DataPlane> removed = Optional.ofNullable(draining);
            draining = null;
            return removed;
        }
        caches.get().detach(kind.name());
        before.socket().close();
        return Optional.of(before.plane());
    }
}
