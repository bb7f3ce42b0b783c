package io.aplomb.balancer.routing.files;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The paths that one request has looked up. An action that must wait for one runs again from its
 * start, and then finds the result here. Confined to one event loop.
 */
public final class Lookups {
    private final Map<String, Lookup> byPath = new HashMap<>();
    private boolean closed;

    /**
     * Returns the result for a path, or null if that needs {@link #findLater}.
     *
     * @param root the directory by which the kind of file system is remembered
     */
    public @Nullable Lookup find(String root, String path) {
        return byPath.computeIfAbsent(path, _ -> Lookup.cached(root, path));
    }

    /** Looks a path up on another thread, and then runs a task on the event loop. */
    public void findLater(String root, String path, Executor loop, Runnable done) {
        FileThreads.run(
                () -> Lookup.waiting(root, path),
                Lookup.OVERLOADED,
                loop,
                result -> {
                    if (closed) {
                        result.release();
                    } else {
                        byPath.put(path, result);
                        done.run();
                    }
                });
    }

    /** Releases the files. A server may create or replace them, so they are looked up again. */
    public void forget() {
        byPath.values().forEach(Lookup::release);
        byPath.clear();
    }

    /** Releases the files, including those of lookups in progress. */
    public void close() {
        closed = true;
        forget();
    }
}
