package io.aplomb.balancer.engine;

import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Test server that echoes the request body, or returns {@link #PAGE} if there is none. It can
 * simulate crashes.
 */
final class EchoOrigin implements AutoCloseable {
    /** Longer than an HTTP/2 window, and without repeating parts. */
    static final String PAGE =
            IntStream.range(0, 16_000).mapToObj(Integer::toString).collect(Collectors.joining(" "));

    private final ScriptedServer server = ScriptedServer.running(this::serve);
    private final AtomicInteger crashes = new AtomicInteger();
    private volatile boolean crashing;

    int port() {
        return server.port();
    }

    /**
     * Enables crash simulation, which resets connections alternately before and in the middle of a
     * response.
     */
    void crashing(boolean now) {
        crashing = now;
    }

    private void serve(Wire wire) {
        while (true) {
            String[] request = wire.readMessage().split("\r\n\r\n", 2);
            String body = request[1].isEmpty() ? PAGE : request[1];
            String framing =
                    request[0].toLowerCase(Locale.ROOT).contains("chunked")
                            ? "transfer-encoding: chunked"
                            : "content-length: " + body.length();
            String response =
                    "HTTP/1.1 200 OK\r\ncontent-type: text/plain\r\ncache-control: max-age=60\r\n"
                            + framing
                            + "\r\n\r\n"
                            + body;
            if (crashing) {
                wire.send(
                                response.substring(
                                        0, crashes.incrementAndGet() % 2 * response.length() / 2))
                        .reset();
            }
            wire.send(response);
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
