package io.aplomb.host.control;

import java.io.IOException;
import java.net.Socket;
import java.util.List;

/**
 * Byte streams between the daemons of a cluster, on their authenticated connections. Thread-safe.
 */
public interface MachineStreams {

    /** The serving side of a stream. */
    interface Service {
        /** Serves one stream, on a virtual thread. The socket is closed afterwards. */
        void serve(List<String> arguments, Socket socket) throws IOException;
    }

    /**
     * Opens a stream, which the caller must close.
     *
     * @param request the name of a service, followed by its arguments
     * @throws IOException with a message for the operator
     */
    Socket open(String machine, List<String> request) throws IOException;
}
