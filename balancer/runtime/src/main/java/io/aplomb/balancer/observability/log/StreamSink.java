package io.aplomb.balancer.observability.log;

import static io.aplomb.base.time.TimeUnits.NS_PER_MS;

import io.aplomb.balancer.model.EndpointSpec;
import java.io.IOException;

/**
 * Log sink for a stream connection to a syslog server, with newline framing (RFC 6587 section
 * 3.4.2). Connects for the first line and again after a failure, at most once every {@value
 * #RETRY_MS} ms.
 */
final class StreamSink implements LogSink {

    /** Prevents a connection attempt for every line while the server is unreachable. */
    private static final long RETRY_MS = 1_000;

    private static final int CONNECT_TIMEOUT_MS = 2_000;

    private final StreamLink link;
    private long notBeforeNs = System.nanoTime();

    StreamSink(EndpointSpec endpoint) {
        this.link =
                new StreamLink(
                        new StreamLink.Route(endpoint, null, new byte[0]),
                        CONNECT_TIMEOUT_MS,
                        0,
                        null);
    }

    @Override
    public void send(byte[] line) throws IOException {
        if (System.nanoTime() - notBeforeNs < 0) {
            throw new IOException("waiting to reconnect to the log server");
        }
        try {
            link.send(line);
        } catch (IOException unreachable) {
            notBeforeNs = System.nanoTime() + RETRY_MS * NS_PER_MS;
            throw unreachable;
        }
    }

    @Override
    public void close() {
        link.close();
    }
}
