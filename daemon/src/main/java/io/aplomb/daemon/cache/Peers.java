package io.aplomb.daemon.cache;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/** The other machines of the cluster. Thread-safe. */
public interface Peers {
    /** A connection to a daemon, which is opened when needed. It carries one request at a time. */
    interface Connection extends Closeable {
        /** Sends a request to a service. It may be delivered twice. */
        String call(List<String> request) throws IOException;
    }

    /** Returns the names of the other members; none outside a cluster. */
    List<String> names() throws IOException;

    /** Returns a connection that is not open yet. */
    Connection connection(String machine);
}
