package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code global} settings that affect individual messages. */
class GlobalMessageSettingsTest {
    @Test
    void caseAdjust_withBothOptions_spellsNamesForBothSides() {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy =
                        proxy(
                                "h1-case-adjust x-id X-ID",
                                origin,
                                "option h1-case-adjust-bogus-client",
                                "option h1-case-adjust-bogus-server");
                Wire client = proxy.connect("f")) {
            client.send("GET / HTTP/1.1\r\nHost: h\r\nx-Id: 1\r\n\r\n");
            origin.accept()
                    .expect("GET / HTTP/1.1\r\nhost: h\r\nX-ID: 1\r\n\r\n")
                    .send("HTTP/1.1 204 No\r\nx-id: 2\r\n\r\n");
            client.expect("HTTP/1.1 204 No\r\nX-ID: 2\r\n\r\n");
        }
    }

    @ParameterizedTest
    @CsvSource({"quiet, 413", "h1-accept-payload-with-any-method, 200"})
    void http10Get_withABody_passesOnlyWhenAllowed(String global, int status) {
        assertThat(
                        response(
                                global,
                                "GET / HTTP/1.0\r\ncontent-length: 1\r\n\r\na",
                                "http-request return"))
                .startsWith("HTTP/1.1 " + status);
    }

    @ParameterizedTest
    @CsvSource({
        "tune.vars.txn-max-size 400, 200/0/200",
        "tune.vars.global-max-size 400, 200/0/200",
        "tune.vars.sess-max-size 400, 200/200/200"
    })
    void variable_beyondItsLimit_isNotSetUntilThereIsRoom(String global, String lengths) {
        String response =
                response(
                        global,
                        "GET / HTTP/1.0\r\nx: " + "a".repeat(200) + "\r\n\r\n",
                        "http-request set-var(txn.a) hdr(x)",
                        "http-request set-var(txn.b) hdr(x)",
                        "http-request set-header y %[var(txn.a),length]/%[str(),concat(,txn.b),length]",
                        "http-request unset-var(txn.a)",
                        "http-request set-var(txn.b) hdr(x)",
                        "http-request return hdr y %[hdr(y)]/%[var(txn.b),length]");
        assertThat(response).contains("y: " + lengths + "\r\n");
    }

    private static String response(String global, String request, String... rules) {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy = proxy(global, origin, rules);
                Wire client = proxy.connect("f")) {
            return client.send(request).readHead();
        }
    }

    private static RunningProxy proxy(String global, ScriptedServer origin, String... lines) {
        return RunningProxy.start(
                "global\n%s\nlisten f\nbind 127.0.0.1:1\n%s\nserver s 127.0.0.1:%d\n"
                        .formatted(global, String.join("\n", lines), origin.port()));
    }
}
