package io.aplomb.cache.store;

import org.jspecify.annotations.Nullable;

/** The result of {@link Store#lookUp}. The receiver must close its objects and end its fill. */
public sealed interface Lookup {
    /**
     * A usable object.
     *
     * @param refresh the fill for a background fetch, if the object is stale and none is running
     */
    record Hit(OpenObject found, boolean stale, @Nullable Fill refresh) implements Lookup {}

    /**
     * No usable object.
     *
     * @param stale an object for a conditional request, or to serve in place of an error
     * @param marked whether a hit-for-miss mark was found
     */
    record Miss(Fill fill, @Nullable OpenObject stale, boolean marked) implements Lookup {}

    /**
     * Another request is fetching, and the waiter will be called.
     *
     * @param cancel withdraws the waiter, which may still be called if that is already under way
     */
    record Waiting(Runnable cancel) implements Lookup {}

    /** A hit-for-pass mark. */
    record Pass() implements Lookup {}

    /** Too many requests are waiting for the same fetch. */
    record Overloaded() implements Lookup {}

    /** Receiver of the end of a wait, on the query's event loop. */
    interface Waiter {
        /**
         * Ends the wait.
         *
         * @param fetched the object that the fetch produced, or null if it is not storable; see
         *     {@link Store#accepts}
         * @param failed whether the fetch failed
         */
        void wake(@Nullable OpenObject fetched, boolean failed);
    }
}
