package io.aplomb.balancer.state;

/**
 * Shared reference from all generations of an object to its latest replacement across reloads. With
 * a link from each generation to the next, one long session would keep every later configuration in
 * memory. Thread-safe.
 */
public final class LatestGenerationRef<T> {

    private volatile T newest;

    public LatestGenerationRef(T first) {
        newest = first;
    }

    public T newest() {
        return newest;
    }

    /**
     * Publishes a successor, which must be fully initialized because other threads see it
     * immediately.
     */
    public void passTo(T successor) {
        newest = successor;
    }
}
