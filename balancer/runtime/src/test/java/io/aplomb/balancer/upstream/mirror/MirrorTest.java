package io.aplomb.balancer.upstream.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.engine.RunningProxy;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.Counters;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MirrorTest {
    private static final String OK = "HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\nok";
    private static final String GET = "GET /get HTTP/1.1\r\nHost: h\r\n\r\n";
    private static final String CHUNKED =
            "POST /post HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: chunked\r\n\r\n";

    private final ScriptedServer real = ScriptedServer.answering(OK);
    private final ScriptedServer shadow = ScriptedServer.listening();
    private final RunningProxy proxy =
            RunningProxy.start(
                    """
                    listen f
                        bind 127.0.0.1:1
                        http-request mirror shadow max 2 max-body 30
                        server s 127.0.0.1:%d
                    backend shadow
                        retries 0
                        http-request del-header transfer-encoding
                        http-request set-header x-from %%[src]
                        server s 127.0.0.1:%d
                    """
                            .formatted(real.port(), shadow.port()));
    private final Wire client = proxy.connect("f");

    @AfterEach
    void assertAllSlotsReleased() throws Exception {
        try (real;
                proxy) {
            client.close();
            shadow.close();
            Polling.await(
                    "no copy is left",
                    () -> proxy.backend("shadow").safeguards().copies().current() == 0,
                    () -> "");
        }
    }

    private void awaitCount(Counter counter, long wanted) throws Exception {
        Counters counters = proxy.backend("shadow").counters();
        Polling.await(
                counter + " " + wanted,
                () -> counters.sum(counter) == wanted,
                () -> "it is " + counters.sum(counter));
    }

    @Test
    void request_withAFragmentedBody_isCopiedWhole_andTheResponseOnlyCounted() throws Exception {
        client.send(CHUNKED + "2\r\nab\r\n");
        awaitCount(Counter.COPIES, 1);
        client.send("1\r\nc\r\n0\r\n\r\n").expect(OK);
        Wire copy = shadow.accept();
        assertThat(copy.readMessage())
                .startsWith("POST /post ")
                .contains("x-from: 127.0.0.1")
                .endsWith("\r\n2\r\nab\r\n1\r\nc\r\n0\r\n\r\n");
        copy.send("HTTP/1.1 100 Continue\r\n\r\n" + OK.replace("200", "500")).expectEnd();
        awaitCount(Counter.RESPONSES_5XX, 1);
    }

    @Test
    void mirror_thatNeverResponds_delaysNoClient_andStaysWithinItsLimit() throws Exception {
        for (int i = 0; i < 10; i++) {
            client.send(GET).expect(OK);
        }
        awaitCount(Counter.COPIES_DROPPED, 8);
    }

    @Test
    void mirror_thatIsDown_isOnlyCounted() throws Exception {
        shadow.close();
        client.send(GET).expect(OK);
        awaitCount(Counter.CONNECT_ERRORS, 1);
    }

    @Test
    void body_tooLongOrCut_isNotCopied() throws Exception {
        client.send(CHUNKED + "20\r\n" + "x".repeat(32) + "\r\n0\r\n\r\n").expect(OK);
        client.send(CHUNKED + "2\r\na");
        awaitCount(Counter.COPIES, 2);
        client.close();
        awaitCount(Counter.COPIES_DROPPED, 2);
        awaitCount(Counter.REQUESTS, 0);
    }

    @Test
    void mirror_thatSpeaksHttp2_getsItsCopies() throws Exception {
        String config =
                "listen f\nbind 127.0.0.1:1\nhttp-request mirror m\nserver s 127.0.0.1:%d\nbackend m\nserver s 127.0.0.1:%d proto h2\n";
        try (RunningProxy front =
                        RunningProxy.start(config.formatted(real.port(), proxy.port("f")));
                Wire caller = front.connect("f")) {
            // The second proxy in turn mirrors what it receives.
            caller.send(GET).expect(OK);
            assertThat(shadow.accept().readHead()).startsWith("GET /get ");
            caller.send(CHUNKED + "2\r\nab\r\n0\r\n\r\n").expect(OK);
            assertThat(shadow.accept().readMessage()).contains("\r\nab\r\n");
            Polling.await(
                    "both answers",
                    () -> front.backend("m").counters().sum(Counter.RESPONSES_2XX) == 2,
                    () -> "");
        }
    }
}
