package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.Wire;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class SyslogOverTlsTest {

    @Test
    void lines_fromARingToAForwarder_arriveOnlyWhereTheNameIsRight() throws Exception {
        int front = Ports.free();
        String config =
                """
                ring right
                    server s 127.0.0.1:%1$d ssl ca-file %2$s sni str(www.example.test) log-proto octet-count
                ring wrong
                    format short
                    server s 127.0.0.1:%1$d ssl ca-file %2$s sni str(other.test)
                ring arrived
                log-forward in
                    bind 127.0.0.1:%1$d ssl crt %3$s
                    log ring@arrived daemon
                frontend f
                    bind 127.0.0.1:%4$d
                    log ring@wrong daemon
                    log ring@right daemon
                    log-format %%HU
                    http-request return
                """
                        .formatted(
                                Ports.free(),
                                ServerUnderTest.certificate("ca.pem"),
                                ServerUnderTest.certificate("site-pkcs1.pem"),
                                front);
        try (ServerUnderTest running = ServerUnderTest.start(config);
                Wire client = ScriptedClient.connect(front)) {
            Supplier<String> arrived = () -> running.server().command("show events arrived");
            for (String path : List.of("/one", "/two")) {
                client.send("GET " + path + " HTTP/1.1\r\n\r\n").readHead();
                Polling.await(path, () -> arrived.get().contains(path), arrived::get);
            }

            assertThat(arrived.get().strip()).isEqualTo("/one\n/two");
        }
    }
}
