package io.aplomb.balancer.transport;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Classification of exceptions that reach the end of a pipeline into peer errors and bugs. */
public final class PipelineErrors {

    private static final Logger LOG = LoggerFactory.getLogger(PipelineErrors.class);

    private static final AtomicLong BUGS = new AtomicLong();

    private PipelineErrors() {}

    /**
     * Returns the number of connections closed because of bugs in this process. Fuzz and soak tests
     * monitor it.
     */
    public static long bugs() {
        return BUGS.get();
    }

    /**
     * Logs and counts an exception as a bug, unless it is a routine peer error such as a reset or
     * TLS alert.
     */
    public static void report(Throwable cause) {
        boolean peerError =
                cause instanceof IOException
                        || cause instanceof io.netty.handler.codec.DecoderException
                        || cause instanceof io.netty.channel.ChannelException;
        if (!peerError) {
            BUGS.incrementAndGet();
            LOG.error("a connection is closed because of a bug", cause);
        }
    }
}
