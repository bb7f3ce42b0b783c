package io.aplomb.cluster.node;

import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The components of a node that is starting. If startup fails, closing this object closes them in
 * reverse order; otherwise leftover links would make the node look alive to its peers. Not
 * thread-safe.
 */
final class StartupComponents implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StartupComponents.class);

    private final Deque<AutoCloseable> newestFirst = new ArrayDeque<>();

    /** Registers a component and returns it. */
    <T extends AutoCloseable> T add(T component) {
        newestFirst.push(component);
        return component;
    }

    /** Marks startup as complete, so that closing this object no longer closes the components. */
    void complete() {
        newestFirst.clear();
    }

    @Override
    public void close() {
        for (AutoCloseable component : newestFirst) {
            try {
                component.close();
            } catch (Exception failure) {
                LOG.warn("cannot close {}: {}", component, failure.toString());
            }
        }
    }
}
