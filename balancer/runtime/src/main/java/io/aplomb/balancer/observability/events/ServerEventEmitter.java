package io.aplomb.balancer.observability.events;

import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.EventSink;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.upstream.health.CheckResult;
import io.aplomb.balancer.upstream.health.ServerHealth;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Emits timeline events when a server's availability changes and when a backend has no usable
 * server. Servers are identified by name, so a reload causes no events. Thread-safe, but must not
 * be called on an event loop.
 */
public final class ServerEventEmitter {

    private final EventSink sink;
    private final Map<String, Availability> known = new HashMap<>();
    private final Set<String> backendsWithoutServers = new HashSet<>();

    public ServerEventEmitter(EventSink sink) {
        this.sink = sink;
    }

    /** A server's availability as the timeline reports it. */
    private enum Availability {
        UP,
        FAILING,
        DOWN,
        EJECTED,
        ASIDE;

        static Availability of(ServerHealth health, boolean ejected) {
            if (health.inMaintenance() || health.draining()) {
                return ASIDE;
            }
            if (!health.up()) {
                return DOWN;
            }
            if (ejected) {
                return EJECTED;
            }
            return health.check().last().status().isFailure() ? FAILING : UP;
        }
    }

    /** Consistent snapshot of a server's availability and last check result. */
    private record Snapshot(Availability availability, CheckResult check, String ejection) {}

    /** Emits events for any change of the server after a check, a command or an agent reply. */
    public synchronized void update(ServerRuntime server) {
        BackendRuntime backend = server.backendRuntime();
        String name = backend.name() + '/' + server.name();
        Snapshot now =
                backend.read(
                        server,
                        health ->
                                new Snapshot(
                                        Availability.of(health, server.isEjected()),
                                        health.check().last(),
                                        server.ejection()));
        Availability before = known.put(name, now.availability());
        if (now.availability() != (before == null ? Availability.UP : before)) {
            sink.emit(kind(now.availability()), name, reason(now));
        }
        updateBackend(backend);
    }

    private static EventKind kind(Availability availability) {
        return switch (availability) {
            case UP -> EventKind.SERVER_UP;
            case FAILING -> EventKind.SERVER_FAILING;
            case DOWN, EJECTED -> EventKind.SERVER_DOWN;
            case ASIDE -> EventKind.SERVER_SET_ASIDE;
        };
    }

    /**
     * Returns the reason of an ejection or the check's failure message; empty if neither caused the
     * change.
     */
    private static String reason(Snapshot now) {
        if (now.availability() == Availability.EJECTED) {
            return "ejected: " + now.ejection();
        }
        CheckResult check = now.check();
        if (now.availability() == Availability.ASIDE || !check.status().isFailure()) {
            return "";
        }
        String info = check.info().isEmpty() ? "" : ": " + check.info();
        return check.status().description() + info;
    }

    private void updateBackend(BackendRuntime backend) {
        if (backend.usableServers() == 0) {
            if (backendsWithoutServers.add(backend.name())) {
                sink.emit(EventKind.NO_SERVER, backend.name(), "");
            }
        } else if (backendsWithoutServers.remove(backend.name())) {
            sink.emit(EventKind.SERVERS_BACK, backend.name(), "");
        }
    }
}
