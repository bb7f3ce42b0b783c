package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a reload closes the connections to a FastCGI application without losing a request. */
class FastCgiReloadTest {

    // Records of the first request on a connection.
    private static final String END_OF_STDIN = "\1\5\0\1\0\0\0\0";
    private static final String STDOUT = "\1\6\0\1\0\4\0\0\r\nok";
    private static final String END_REQUEST = "\1\3\0\1\0\10\0\0" + "\0".repeat(8);

    @ParameterizedTest
    @ValueSource(strings = {"", "option mpxs-conns\noption max-reqs 9"})
    void reload_letsARequestEnd_andTheNextHasTheNewSettings(String options) throws Exception {
        int port = Ports.free();
        try (var application = ScriptedServer.listening()) {
            String config =
                    """
                    listen f
                        bind 127.0.0.1:%d
                        timeout server 1h
                        http-reuse always
                        use-fcgi-app app
                        server s %s proto fcgi pool-purge-delay 1h
                    fcgi-app app
                        docroot /old
                        option keep-conn
                        %s
                    """
                            .formatted(port, ControlledServer.address(application), options);
            try (var proxy = ServerUnderTest.onOneLoop(config);
                    var client = new KeepAliveClient(port, false, false)) {
                client.send();
                Wire busy = application.accept();
                assertThat(busy.readUntil(END_OF_STDIN)).contains("DOCUMENT_ROOT/old");

                proxy.reload(config.replace("/old", "/new"));

                busy.send(STDOUT + END_REQUEST).expectEnd();
                assertThat(client.read()).startsWith("HTTP/1.1 200");
                client.send();
                Wire kept = application.accept();
                assertThat(kept.readUntil(END_OF_STDIN)).contains("DOCUMENT_ROOT/new");
                kept.send(STDOUT + END_REQUEST);
                assertThat(client.read()).startsWith("HTTP/1.1 200");

                var server =
                        proxy.server()
                                .engine()
                                .proxies()
                                .backends()
                                .iterator()
                                .next()
                                .servers()
                                .getFirst();
                Polling.await(
                        "an idle connection",
                        () -> server.pools().idle().sum() == 1,
                        () -> "none is kept");
                proxy.reload(config);

                kept.expectEnd();
            }
        }
    }
}
