package io.aplomb.platform.drill.run;

import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connections that a client has opened and does not use. Not thread-safe. */
final class ConnectionLeak implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLeak.class);

    /** Above the default limit of every engine; Valkey's is 10,000. */
    private static final int MAX_CONNECTIONS = 12_000;

    /** One after the other, the logins to Valkey take over a minute on a busy computer. */
    private static final int THREADS = 16;

    /** The way to connect to one server. It must be thread-safe. */
    interface Opener {
        AutoCloseable open() throws IOException;
    }

    private final Opener opener;
    private final Queue<AutoCloseable> connections = new LinkedBlockingQueue<>();

    ConnectionLeak(Opener opener) {
        this.opener = opener;
    }

    /** Opens connections until the server refuses one. */
    void exhaust() {
        if (open()) {
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                for (int i = 0; i < THREADS; i++) {
                    threads.execute(this::openAll);
                }
            }
        }
    }

    private void openAll() {
        boolean accepted = true;
        while (accepted && connections.size() < MAX_CONNECTIONS) {
            accepted = open();
        }
    }

    private boolean open() {
        try {
            connections.add(opener.open());
            return true;
        } catch (IOException refused) {
            LOG.debug("after {} connections: {}", connections.size(), refused.getMessage());
            return false;
        }
    }

    @Override
    public void close() {
        for (AutoCloseable connection : connections) {
            try {
                connection.close();
            } catch (Exception failed) {
                LOG.debug("cannot close a connection: {}", failed.getMessage());
            }
        }
        connections.clear();
    }
}
