package io.aplomb.balancer.observability.log;

import java.io.IOException;

/** Output for formatted log lines. Used by a single thread, which it may block. */
interface LogSink extends AutoCloseable {

    /**
     * Sends a line, including its terminator.
     *
     * @throws IOException if sending failed; the sink remains usable for the next line
     */
    void send(byte[] line) throws IOException;

    @Override
    void close();
}
