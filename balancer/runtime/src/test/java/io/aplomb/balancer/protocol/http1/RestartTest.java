package io.aplomb.balancer.protocol.http1;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.engine.RunningProxy;
import io.aplomb.base.Check;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which POST requests {@code option hold} resends when their server stops, and which it never
 * does.
 */
class RestartTest {

    private static final String POST = "POST / HTTP/1.1\r\nContent-Length: 4\r\n\r\nbody";
    private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok";

    /** Enough requests for the kernel to start delaying its acknowledgements. */
    private static final int EARLIER_REQUESTS = 20;

    private final ScriptedServer origin = ScriptedServer.listening();

    @AfterEach
    void stop() {
        origin.close();
    }

    private RunningProxy proxy(String line) {
        return RunningProxy.start(
                """
                listen l
                    bind 127.0.0.1:1
                    option hold 60s
                    %s
                    server s 127.0.0.1:%d pool-purge-delay 1h
                """
                        .formatted(line, origin.port()));
    }

    private Wire idleConnection(Wire client) {
        client.send(POST);
        Wire served = origin.accept();
        respond(served, client);
        for (int i = 0; i < EARLIER_REQUESTS; i++) {
            respond(served, client.send(POST));
        }
        return served;
    }

    private static void respond(Wire served, Wire client) {
        assertThat(served.readMessage()).endsWith("body");
        served.send(OK);
        assertThat(client.readMessage()).endsWith("ok");
    }

    /**
     * Blocks the loop, so that it sees all events that happen meanwhile in one round, in order if
     * it has polled once before. The outcome must not depend on the order.
     */
    private static void whileTheLoopIsBusy(RunningProxy proxy, Runnable events) {
        var pool =
                (ServerPool)
                        Check.present(
                                proxy.backend("l").servers().getFirst().pools().of(0), "pool");
        pool.loop().executor().schedule(events, 20, TimeUnit.MILLISECONDS).syncUninterruptibly();
    }

    @Test
    void post_crossingTheServersClose_isSentAgain() {
        try (RunningProxy proxy = proxy("");
                Wire client = proxy.connect("l")) {
            Wire served = idleConnection(client);
            for (int i = 0; i < 3; i++) {
                Wire closing = served;
                whileTheLoopIsBusy(
                        proxy,
                        () -> {
                            client.send(POST);
                            closing.close();
                        });
                served = origin.accept();
                respond(served, client);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void post_thatTheServerHasRead_isNotSentAgain(boolean reset) {
        try (RunningProxy proxy = proxy("");
                Wire client = proxy.connect("l")) {
            Wire served = idleConnection(client);
            client.send(POST);
            served.readMessage();
            if (reset) {
                served.reset();
            } else {
                served.close();
            }
            assertThat(client.readToEnd()).isEmpty();
        }
    }

    /**
     * A stopping server resets idle connections with unread data, and connections waiting to be
     * accepted.
     */
    @Test
    void post_resetWithRetryOn_isResentUpToRetries() {
        try (RunningProxy proxy = proxy("retry-on conn-failure empty-response");
                Wire client = proxy.connect("l")) {
            Wire served = idleConnection(client);
            client.send(POST);
            for (int i = 0; i < 3; i++) {
                served.expect("P").reset();
                served = origin.accept();
            }
            respond(served, client);
        }
    }
}
