package io.aplomb.cluster.node;

import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What runs of a node that is being started. Closed before all is there, it ends what is, the last
 * first: links that stay would tell the others that the node lives. For one thread.
 */
final class Parts implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Parts.class);

    private final Deque<AutoCloseable> newestFirst = new ArrayDeque<>();

    /** One more. */
    <T extends AutoCloseable> T add(T part) {
        newestFirst.push(part);
        return part;
    }

    /** All is there: closing ends nothing. */
    void complete() {
        newestFirst.clear();
    }

    @Override
    public void close() {
        for (AutoCloseable part : newestFirst) {
            try {
                part.close();
            } catch (Exception failure) {
                LOG.warn("{} did not end: {}", part, failure.toString());
            }
        }
    }
}
