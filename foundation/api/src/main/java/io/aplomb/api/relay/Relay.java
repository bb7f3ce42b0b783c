package io.aplomb.api.relay;

import java.nio.ByteBuffer;

/** The state machine between one client and its successive servers. Not thread-safe. */
public interface Relay {
    /**
     * Consumes as much input as possible, and advances the buffers' positions. The caller offers
     * the rest again, after more input and after every other event.
     */
    void process(ByteBuffer fromClient, ByteBuffer fromServer);

    /**
     * Returns the amount of either side's input, in bytes, that the caller must be able to keep.
     */
    int maxBufferedBytes();

    /**
     * Reports that {@link RelayEffects#connect} has succeeded.
     *
     * @param confidential whether the connection is encrypted, or stays within the machine
     */
    void serverConnected(boolean confidential);

    /** Reports that the server's route was withdrawn. The connection may still work. */
    void serverLeaving();

    /** Reports that the server's connection has ended. Its remaining input is discarded. */
    void serverLost();

    /** Reports that {@link RelayEffects#connect} has found no server in time. */
    void noServer();

    /** Reports that the client's connection is closed. No other call follows. */
    void closed();
}
