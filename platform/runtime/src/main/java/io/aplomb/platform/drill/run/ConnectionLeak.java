package io.aplomb.platform.drill.run;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connections that a client has opened and does not use. Not thread-safe. */
final class ConnectionLeak implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLeak.class);

    /** Above the default limit of every engine; Valkey's is 10,000. */
    private static final int MAX_CONNECTIONS = 12_000;

    /** The way to connect to one server. */
    interface Opener {
        AutoCloseable open() throws IOException;
    }

    private final Opener opener;
    private final List<AutoCloseable> connections = new ArrayList<>();

    ConnectionLeak(Opener opener) {
        this.opener = opener;
    }

    /** Opens connections until the server refuses one. */
    void exhaust() {
        try {
            while (connections.size() < MAX_CONNECTIONS) {
                connections.add(opener.open());
            }
        } catch (IOException refused) {
            LOG.debug("after {} connections: {}", connections.size(), refused.getMessage());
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
