package io.aplomb.balancer.protocol.http1;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.engine.RunningProxy;
import io.aplomb.balancer.state.Counter;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.Wire;
import org.junit.jupiter.api.Test;

/** Tests clients that are slow to read their responses. */
class UnreadResponsesTest {
    private static final String BODY = "x".repeat(10_000);
    private static final String CONFIG =
            "frontend f\nbind 127.0.0.1:1\nhttp-request return content-type text/plain string "
                    + BODY
                    + "\n";

    @Test
    void pipelinedRequests_whileResponsesAreUnread_wait() throws Exception {
        int requests = 3_000;
        try (RunningProxy proxy = RunningProxy.start(CONFIG);
                Wire client = ScriptedClient.connectWithSmallWindow(proxy.port("f"), 1 << 17)) {
            Thread.ofVirtual()
                    .start(() -> client.send("GET / HTTP/1.1\r\nHost: h\r\n\r\n".repeat(requests)));
            int responseBytes = client.readMessage().length();
            Polling.pause(500);
            assertThat(proxy.frontend("f").counters().sum(Counter.REQUESTS)).isLessThan(requests);
            for (int i = 1; i < requests; i++) {
                assertThat(client.read(responseBytes)).endsWith(BODY);
            }
        }
    }

    @Test
    void endOfAResponse_stillUnread_outlastsTheKeepAliveTimeout() throws Exception {
        // The rule keeps the kernel's buffer small, so that the response stays queued in the
        // proxy.
        String config =
                "global\ntune.bufsize 400000\n"
                        + CONFIG.replace(
                                        "http-request",
                                        "timeout http-keep-alive 50\nhttp-request set-min-rate 1\nhttp-request")
                                .replace(
                                        "string " + BODY,
                                        "lf-string " + "%[req.hdr(a)]".repeat(30));
        try (RunningProxy proxy = RunningProxy.start(config);
                Wire client = ScriptedClient.connectWithSmallWindow(proxy.port("f"), 16_384)) {
            client.send("GET / HTTP/1.1\r\nHost: h\r\nA: " + BODY + "\r\n\r\n").readHead();
            Polling.pause(300);
            assertThat(client.read(30 * BODY.length()).length()).isEqualTo(30 * BODY.length());
        }
    }
}
