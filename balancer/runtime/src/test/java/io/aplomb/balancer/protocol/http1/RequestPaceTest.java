package io.aplomb.balancer.protocol.http1;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.engine.RunningProxy;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.Wire;
import org.junit.jupiter.api.Test;

/** Tests rules that delay a request or set its number of retries. */
class RequestPaceTest {

    @Test
    void pause_delaysTheRequestAndResumesAfterTheRule() {
        String config =
                """
                frontend f
                    bind 127.0.0.1:1
                    http-request set-var(txn.before) date(0,ms)
                    http-request set-var(txn.rounds) var(txn.rounds,0),add(1)
                    http-request pause 60ms
                    http-request pause var(txn.rounds) if { path / }
                    http-request set-var(txn.took) date(0,ms),sub(txn.before)
                    http-request return status 204 if { var(txn.took) -m int ge 60 } { var(txn.rounds) -m int 1 }
                    http-request deny
                """;
        try (RunningProxy proxy = RunningProxy.start(config);
                Wire client = proxy.connect("f")) {
            client.send("GET / HTTP/1.1\r\nHost: h\r\n\r\n");
            assertThat(client.readHead()).startsWith("HTTP/1.1 204 ");
        }
    }

    @Test
    void setRetries_decidesHowOftenADeadServerIsTried() {
        String config =
                """
                listen f
                    bind 127.0.0.1:1
                    retries 1
                    timeout connect 10ms
                    http-request set-retries 0 if { path /0 }
                    http-request set-retries int(2) if { path /2 }
                    server dead 127.0.0.1:%d
                """
                        .formatted(Ports.free());
        try (RunningProxy proxy = RunningProxy.start(config);
                Wire client = proxy.connect("f")) {
            for (String retries : new String[] {"0", "2", "1"}) {
                client.send("GET /%s HTTP/1.1\r\nHost: h\r\n\r\n".formatted(retries));
                client.readMessage();
                // On a busy machine, the timeout can expire before the loop sees the refusal.
                assertThat(proxy.nextLog()).matches("503 [Ss]C-- " + retries + " f/dead");
            }
        }
    }
}
