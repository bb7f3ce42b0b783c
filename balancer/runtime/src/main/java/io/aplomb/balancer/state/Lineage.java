package io.aplomb.balancer.state;

/**
 * Leads from an object to the one that has its place after any number of reloads. All of them share
 * it: with a link from each to the next, one long session would keep every later configuration in
 * memory. Any thread.
 */
public final class Lineage<T> {

    private volatile T newest;

    public Lineage(T first) {
        newest = first;
    }

    public T newest() {
        return newest;
    }

    /** The heir has to be ready for use: other threads find it at once. */
    public void passTo(T heir) {
        newest = heir;
    }
}
