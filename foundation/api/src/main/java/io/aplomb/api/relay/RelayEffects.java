package io.aplomb.api.relay;

import java.nio.ByteBuffer;

/** The actions that a {@link Relay} requests. None of them calls the relay before it returns. */
public interface RelayEffects {
    /** Sends a copy of the remaining bytes to the client, and may consume them. */
    void toClient(ByteBuffer bytes);

    /** Sends a copy of the remaining bytes to the server, and may consume them. */
    void toServer(ByteBuffer bytes);

    /** Closes the server's connection, if any, after its output, and opens one after a delay. */
    void connect(long delayMs);

    /** Begins the TLS handshake with the client, after the output so far. */
    void acceptTls();

    /**
     * Returns the hash of the connected server's certificate (RFC 5929, section 4.1), or no bytes
     * if there is none.
     */
    byte[] serverCertificateHash();

    /** Closes both connections after their output. */
    void close();

    /** Counts a session that continues on a new server connection. */
    void countMoved();

    /** Counts a session that has lost its server and could not be moved. */
    void countClosed();

    /** Returns unpredictable bytes. */
    byte[] randomBytes(int count);
}
