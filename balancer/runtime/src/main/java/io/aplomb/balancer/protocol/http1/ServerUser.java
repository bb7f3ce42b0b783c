package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.routing.reply.ErrorKind;
import org.jspecify.annotations.Nullable;

/** The request that uses a {@link ServerConnection} and receives its events. */
interface ServerUser {
    /** Returns the client's connection, or null for a fetch that has none. */
    @Nullable ClientConnection client();

    /** Reports that the request cannot be sent to the chosen server. */
    void refuse(ErrorKind reason);

    void serverEstablished();

    /** Reports that connecting has failed. */
    void serverFailed(Throwable cause);

    /** Reports new data in {@link ServerConnection#input}. */
    void serverRead();

    void serverReadComplete();

    void serverWritable();

    /** Reports an error on an established connection. {@link #serverEnded} follows. */
    void serverError(Throwable cause);

    /** Reports the end of the server's input. */
    void serverEnded();
}
