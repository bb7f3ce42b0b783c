package io.aplomb.balancer.routing.persist;

import io.aplomb.balancer.model.PersistRule;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.ServerRuntime;

/**
 * Implementation of {@code force-persist}, {@code ignore-persist} and {@code option persist}
 * (manual 4.2).
 */
public final class PersistenceOverrides {

    private PersistenceOverrides() {}

    /** Applies the first rule whose condition matches. Called once the backend is selected. */
    public static void apply(BackendRuntime backend, Stream stream) {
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

    /** Returns whether the request must go to its persistent server even if that is down. */
    public static boolean evenIfDown(BackendRuntime backend, Stream stream) {
        return backend.part().persistToDown() || stream.persistence().isForced();
    }

    /** Makes the persistent server the preferred one if it is usable, and returns whether it is. */
    public static boolean prefer(ServerRuntime server, BackendRuntime backend, Stream stream) {
        boolean evenIfDown = evenIfDown(backend, stream);
        boolean usable = server.isUp() || evenIfDown;
        if (usable) {
            stream.persistence().prefer(server, evenIfDown);
        }
        return usable;
    }
}
