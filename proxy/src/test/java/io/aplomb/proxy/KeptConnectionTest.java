package io.aplomb.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Wire;
import org.junit.jupiter.api.Test;

/** What a client's connection takes along when a reload moves it to another configuration. */
class KeptConnectionTest {

    @Test
    void reload_keepsTheProxiedAddressAndTheSessionsVariables() throws Exception {
        String config =
                """
                frontend f
                    bind 127.0.0.1:1 accept-proxy
                    tcp-request session set-var(sess.a) str(kept)
                    http-request return content-type a/b lf-string "%[src] %[var(sess.a)] %[http_first_req] old"
                """;
        try (var proxy = RunningProxy.start(config);
                Wire client = proxy.connect("f")) {
            client.send("PROXY TCP4 192.0.2.7 192.0.2.1 1 2\r\n");
            assertThat(ask(client)).endsWith("192.0.2.7 kept 1 old");

            proxy.reload(config.replace("old", "new"));

            assertThat(ask(client)).endsWith("192.0.2.7 kept 0 new");
        }
    }

    private static String ask(Wire client) {
        client.send("GET / HTTP/1.1\r\nHost: h\r\n\r\n");
        return client.readMessage();
    }
}
