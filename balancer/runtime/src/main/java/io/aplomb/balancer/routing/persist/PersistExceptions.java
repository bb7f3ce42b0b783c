package io.aplomb.balancer.routing.persist;

import io.aplomb.balancer.model.PersistRule;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.ServerRuntime;

/** {@code force-persist}, {@code ignore-persist} and {@code option persist} (manual 4.2). */
public final class PersistExceptions {

    private PersistExceptions() {}

    /** Notes the first exception whose condition is met, once the backend is chosen. */
    public static void note(BackendRuntime backend, Stream stream) {
        for (PersistRule rule : backend.part().persistRules()) {
            if (rule.condition().holds(stream)) {
                switch (rule.kind()) {
                    case FORCE -> stream.persistence().force();
                    case IGNORE -> stream.persistence().ignore();
                }
                return;
            }
        }
    }

    /** Whether the request is to reach the server it belongs to even when that is down. */
    public static boolean evenIfDown(BackendRuntime backend, Stream stream) {
        return backend.part().persistToDown() || stream.persistence().isForced();
    }

    /** Prefers a server the request belongs to, if it may be used; says whether it may. */
    public static boolean prefer(ServerRuntime server, BackendRuntime backend, Stream stream) {
        boolean evenIfDown = evenIfDown(backend, stream);
        boolean usable = server.isUp() || evenIfDown;
        if (usable) {
            stream.persistence().prefer(server, evenIfDown);
        }
        return usable;
    }
}
