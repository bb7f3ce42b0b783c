package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.protocol.http2.Frames;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.Counters;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import java.io.IOException;
import java.lang.ref.WeakReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that clients of one loop that reuse the same exchange see none of each other's state. */
@Isolated("collects the garbage of the process")
class ExchangeReuseTest {

    private final int shop = Ports.free();
    private final int bank = Ports.free();
    private final String config =
            """
            listen shop
            bind 127.0.0.1:%d accept-proxy
            stick-table type ip size 10 store conn_cur,http_req_cnt
            tcp-request session track-sc0 src
            tcp-request session set-var(sess.who) src
            http-request capture src len 20
            http-request set-var(txn.shop) str(yes)
            TELL
            listen bank
            bind 127.0.0.1:%d accept-proxy
            TELL
            """
                    .formatted(shop, bank)
                    .replace(
                            "TELL",
                            "http-request return content-type a/b lf-string \"<%f %ci"
                                    + " %[var(sess.who)] %[var(txn.shop)] %[capture.req.hdr(0)]"
                                    + " %[sc0_http_req_cnt]>\"");

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void requests_ofSeveralKeepAliveConnections_haveTheirOwnState(boolean http2) throws Exception {
        try (var _ = ServerUnderTest.onOneLoop(config);
                var one = client(shop, http2, "192.0.2.1");
                var two = client(shop, http2, "192.0.2.2");
                var three = client(bank, http2, "192.0.2.3")) {
            for (int round = 1; round <= 5; round++) {
                assertThat(one.request()).endsWith(inShop("192.0.2.1", round));
                assertThat(three.request()).endsWith("<bank 192.0.2.3    >");
                assertThat(two.request()).endsWith(inShop("192.0.2.2", round));
            }
        }
    }

    @Test
    void connection_closedWhileIdle_releasesOnlyItsOwnCounters() throws Exception {
        try (var proxy = ServerUnderTest.onOneLoop(config);
                var stays = client(shop, false, "192.0.2.2")) {
            try (var leaves = client(shop, false, "192.0.2.1")) {
                assertThat(leaves.request()).endsWith(inShop("192.0.2.1", 1));
                assertThat(stays.request()).endsWith(inShop("192.0.2.2", 1));
                assertThat(leaves.request()).endsWith(inShop("192.0.2.1", 2));
                assertThat(stays.request()).endsWith(inShop("192.0.2.2", 2));
            }

            Polling.await(
                    "its entry is free",
                    () -> table(proxy).contains("key=192.0.2.1 use=0 exp=0 conn_cur=0"),
                    () -> table(proxy));
            assertThat(table(proxy)).contains("key=192.0.2.2 use=1 exp=0 conn_cur=1");
            assertThat(stays.request()).endsWith(inShop("192.0.2.2", 3));
        }
    }

    @Test
    void malformedRequest_afterAnotherClientsBody_doesNotCountThatBody() {
        String front = "frontend f\nbind 127.0.0.1:1\noption http-buffer-request\n";
        try (RunningProxy proxy = RunningProxy.start(front);
                Wire first = proxy.connect("f")) {
            first.send(Frames.PREFACE + Frames.post(1, "/"));
            first.send(Frames.frame(Frames.DATA, Frames.END_STREAM, 1, "body"));
            assertThat(proxy.nextLog()).startsWith("503");
            Frames.await(first, Frames.DATA);
            Counters counters = proxy.frontend("f").counters();
            long before = counters.sum(Counter.BYTES_IN);

            try (Wire second = proxy.connect("f")) {
                assertThat(second.send("?\r\n\r\n").readHead()).startsWith("HTTP/1.1 400");
            }
            assertThat(proxy.nextLog()).startsWith("400");
            assertThat(counters.sum(Counter.BYTES_IN)).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void previousConfiguration_onAnIdleLoop_isFreed(boolean answeredLate) throws Exception {
        try (var origin = ScriptedServer.listening()) {
            String relay =
                    "listen shop\nbind 127.0.0.1:%d\nserver s 127.0.0.1:%d\n"
                            .formatted(shop, origin.port());
            try (var proxy = ServerUnderTest.onOneLoop(relay)) {
                var previous = new WeakReference<>(proxy.server().engine().proxies());
                try (var client = new KeepAliveClient(shop, true, false)) {
                    client.send();
                    Wire server = origin.accept();
                    server.readHead();
                    if (answeredLate) {
                        proxy.reload(relay);
                    }
                    server.send("HTTP/1.0 200 OK\r\ncontent-length: 2\r\n\r\nok");
                    assertThat(client.read()).isEqualTo("ok");
                }
                if (!answeredLate) {
                    proxy.reload(relay);
                }

                Polling.await(
                        "it is collected",
                        100,
                        () -> {
                            System.gc();
                            return previous.refersTo(null);
                        },
                        () -> "it is still there");
            }
        }
    }

    private static String inShop(String address, int requests) {
        return "<shop @ @ yes @ %d>".replace("@", address).formatted(requests);
    }

    private static KeepAliveClient client(int port, boolean http2, String address)
            throws IOException {
        KeepAliveClient client = new KeepAliveClient(port, http2, false);
        client.wire().send("PROXY TCP4 %s 192.0.2.9 1 2\r\n".formatted(address));
        return client;
    }

    private static String table(ServerUnderTest proxy) {
        return proxy.server().command("show table shop");
    }
}
