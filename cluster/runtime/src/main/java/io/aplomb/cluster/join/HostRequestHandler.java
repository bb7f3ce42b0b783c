package io.aplomb.cluster.join;

import java.io.IOException;
import java.net.Socket;
import java.util.Optional;
import java.util.Set;

/**
 * Handler for requests from authenticated machines. Each connection calls it on its own virtual
 * thread, so methods may block.
 */
public interface HostRequestHandler {

    /**
     * Handles a request.
     *
     * @param host the name of the requesting machine
     * @return the reply, which is {@link HostReply.Refused} if the request cannot be fulfilled
     */
    HostReply handle(HostRequest request, String host);

    /**
     * Admits a machine whose join request was answered with {@link HostReply.Done}: requests its
     * key and sends it what it needs to become a node. The channel is closed afterwards.
     *
     * @param machine the channel to the joining machine, which now serves requests
     * @throws IOException if the machine stops responding
     */
    default void admit(HostRequest.Join join, HostChannel machine) throws IOException {}

    /**
     * Serves a stream whose request was answered with {@link HostReply.Done}. The socket is closed
     * afterwards.
     */
    default void serve(HostRequest.Stream stream, Socket socket) throws IOException {}

    /** Returns the policy for the machines of other sites. */
    default ForeignMachines foreign() {
        return ForeignMachines.NONE;
    }

    /**
     * Returns the names of the members of this machine's cluster, or empty if it is in none. The
     * server calls this to authorize each request.
     */
    default Optional<Set<String>> members() throws IOException {
        return Optional.empty();
    }
}
