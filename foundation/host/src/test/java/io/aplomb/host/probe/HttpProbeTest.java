package io.aplomb.host.probe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.host.probe.HttpProbe.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;

/** Tests of the HTTP client against scripted responses. */
class HttpProbeTest {

    private static final String REQUEST = "GET / HTTP/1.0\r\n\r\n";

    private interface Fetch {
        Response from(Socket socket, String request) throws IOException;
    }

    @Test
    void fetchBody_endsAtContentLengthOrEndOfConnection() throws IOException {
        assertThat(body("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nabc")).isEqualTo("200 ab");
        assertThat(body("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nabc")).isEqualTo("200 abc");
        assertThat(body("HTTP/1.0 503\n\nabc")).isEqualTo("503 abc");
    }

    @Test
    void fetchBody_malformedField_isTolerated() throws IOException {
        assertThat(body("HTTP/1.1 200 OK\r\nno colon\r\n\r\nabc")).isEqualTo("200 abc");
        assertThat(body("HTTP/1.1 200 OK\r\nno colon\r\nContent-Length: 2\r\n\r\nabc"))
                .isEqualTo("200 ab");
        assertThat(body("HTTP/2.0 200 OK\r\n\r\nabc")).isEqualTo("200 abc");
    }

    @Test
    void fetchBody_invalidHead_throws() {
        assertThatThrownBy(() -> body("220 mail\r\n\r\n"))
                .hasMessage("not an HTTP response: 220 mail");
        assertThatThrownBy(() -> body("HTTP/1.1 2000\r\n\r\n"))
                .hasMessage("not an HTTP response: HTTP/1.1 2000");
        assertThatThrownBy(() -> body("HTTP/1.1 200 OK\r\n"))
                .hasMessage("connection closed within the response head");
        assertThatThrownBy(() -> body("HTTP/1.1 200 OK\r\nContent-Length: x\r\n\r\n"))
                .hasMessage("invalid Content-Length");
    }

    @Test
    void fetchAll_returnsWhateverArrived() throws IOException {
        String whole = "HTTP/1.1 401 No\r\nContent-Length: 1\r\n\r\nabc";
        assertThat(exchange(whole, HttpProbe::fetchAll)).isEqualTo("401 " + whole);
        assertThat(exchange("HTTP/1.0 200", HttpProbe::fetchAll)).isEqualTo("200 HTTP/1.0 200");
        assertThat(exchange("220 mail", HttpProbe::fetchAll)).isEqualTo("0 220 mail");
        assertThat(exchange("", HttpProbe::fetchAll)).isEqualTo("0 ");
    }

    private static String body(String response) throws IOException {
        return exchange(response, HttpProbe::fetchBody);
    }

    /** Returns the status and content. The response is small enough to be sent in advance. */
    private static String exchange(String response, Fetch fetch) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                Socket client = Endpoint.of("127.0.0.1", server.getLocalPort(), 30_000).connect();
                Socket accepted = server.accept()) {
            accepted.getOutputStream().write(response.getBytes(UTF_8));
            accepted.shutdownOutput();
            Response received = fetch.from(client, REQUEST);
            assertThat(accepted.getInputStream().readNBytes(REQUEST.length()))
                    .asString(UTF_8)
                    .isEqualTo(REQUEST);
            return received.status() + " " + new String(received.content().toArray(), UTF_8);
        }
    }
}
