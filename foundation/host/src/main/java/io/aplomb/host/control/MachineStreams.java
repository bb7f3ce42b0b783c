package io.aplomb.host.control;

import io.aplomb.host.rpc.Call;
import java.io.IOException;
import java.net.Socket;

/**
 * Byte streams between the daemons of a cluster, on their authenticated connections. Thread-safe.
 */
public interface MachineStreams {

    /** The serving side of a stream. */
    interface Service {
        /** Serves one stream, on a virtual thread. The socket is closed afterwards. */
        void serve(Call request, Socket socket) throws IOException;
    }

    /**
     * Opens a stream, which the caller must close.
     *
     * @param request its operation selects the service
     * @throws IOException with a message for the operator
     */
    Socket open(String machine, Call request) throws IOException;
}
