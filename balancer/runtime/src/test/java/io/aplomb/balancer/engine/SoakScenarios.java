package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.protocol.http2.Frames;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.Wire;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.SSLContext;

/** Client scenarios of {@link SoakTest}. Well-behaved clients verify every byte they receive. */
record SoakScenarios(int clearPort, int tlsPort, int tcpPort) {
    /** One client scenario, from connect to disconnect. */
    interface Scenario {
        void run() throws Exception;
    }

    List<Scenario> all() {
        return List.of(
                () -> plain(clearPort),
                () -> plain(tcpPort),
                () -> overTls(HttpClient.Version.HTTP_1_1),
                () -> overTls(HttpClient.Version.HTTP_2),
                () -> abort(clearPort),
                () -> abort(tcpPort),
                this::requestPages,
                this::requestOtherProtocols,
                this::abortHandshake,
                this::abortStreams,
                this::requestCrashingServers);
    }

    private static String get(String path) {
        return "GET " + path + " HTTP/1.1\r\nHost: h\r\n\r\n";
    }

    private static String post(String path) {
        return "POST "
                + path
                + " HTTP/1.1\r\nHost: h\r\nContent-Length: "
                + EchoOrigin.PAGE.length()
                + "\r\n\r\n"
                + EchoOrigin.PAGE;
    }

    private static void plain(int port) {
        try (Wire client = ScriptedClient.connect(port)) {
            for (String request : List.of(get("/"), post("/mirrored"), get("/h2"), post("/h2"))) {
                assertThat(client.send(request).readMessage())
                        .startsWith("HTTP/1.1 200")
                        .endsWith(EchoOrigin.PAGE);
            }
        }
    }

    private void overTls(HttpClient.Version version) throws Exception {
        SSLContext trusting = SSLContext.getInstance("TLS");
        trusting.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + tlsPort + "/"))
                        .timeout(Polling.LIMIT)
                        .header("Accept-Encoding", "gzip")
                        .POST(HttpRequest.BodyPublishers.ofString(EchoOrigin.PAGE))
                        .build();
        try (HttpClient client =
                HttpClient.newBuilder().sslContext(trusting).version(version).build()) {
            for (int i = 0; i < 2; i++) {
                HttpResponse<byte[]> response =
                        client.send(request, HttpResponse.BodyHandlers.ofByteArray());
                assertThat(response.version()).isEqualTo(version);
                assertThat(new GZIPInputStream(new ByteArrayInputStream(response.body())))
                        .hasContent(EchoOrigin.PAGE);
            }
        }
    }

    /** Aborts in the head, in the body, and in a compressed response. */
    private static void abort(int port) {
        ScriptedClient.connect(port).send("GET / HT").reset();
        ScriptedClient.connect(port).send(post("/mirrored").substring(0, 30_000)).close();
        ScriptedClient.connect(port)
                .send(get("/").replace("Host", "Accept-Encoding: gzip\r\nHost").repeat(3))
                .expect("HTTP/1.1 200")
                .reset();
    }

    /** Requests a page twice, and leaves a third response unread. */
    private void requestPages() {
        String request = get("/page");
        try (Wire client = ScriptedClient.connect(clearPort)) {
            assertThat(client.send(request).readMessage()).endsWith(EchoOrigin.PAGE);
            assertThat(client.send(request).readMessage()).endsWith(EchoOrigin.PAGE);
            client.send(request.replace("Host", "Accept-Encoding: gzip\r\nHost"))
                    .expect("HTTP/1.1 200")
                    .reset();
        }
    }

    /**
     * For each protocol, aborts in the body, aborts in the response, and reads a complete response.
     */
    private void requestOtherProtocols() {
        for (String path : List.of("/fcgi", "/multiplexed", "/shared")) {
            ScriptedClient.connect(clearPort).send(post(path).substring(0, 30_000)).close();
            ScriptedClient.connect(clearPort).send(post(path)).expect("HTTP/1.1 200").reset();
            try (Wire client = ScriptedClient.connect(clearPort)) {
                assertThat(client.send(post(path).replace("HTTP/1.1", "HTTP/1.0")).readToEnd())
                        .endsWith(EchoOrigin.PAGE);
            }
        }
    }

    private void abortHandshake() {
        ScriptedClient.connect(tlsPort).send("\26\3\1\1\0\1").close();
    }

    private void abortStreams() {
        Wire client =
                ScriptedClient.connect(clearPort)
                        .send(
                                Frames.PREFACE
                                        + Frames.get(1, "/")
                                        + Frames.get(3, "/h2")
                                        + Frames.post(5, "/mirrored")
                                        + Frames.frame(Frames.DATA, 0, 5, "part")
                                        + Frames.get(7, "/page")
                                        + Frames.post(9, "/fcgi")
                                        + Frames.frame(Frames.DATA, 0, 9, "part")
                                        + Frames.get(11, "/shared"));
        Frames.await(client, Frames.DATA);
        client.send(Frames.frame(Frames.RST_STREAM, 0, 1, Frames.number(8))).reset();
    }

    /**
     * Sends a request to the crashing servers. Any outcome is acceptable as long as it terminates.
     */
    private void requestCrashingServers() {
        try (Wire client = ScriptedClient.connect(clearPort)) {
            client.send(
                            "PUT /mortal HTTP/1.1\r\nHost: h\r\nAccept-Encoding: gzip\r\nConnection: close\r\nContent-Length: 999\r\n\r\n"
                                    + "x".repeat(999))
                    .readToEnd();
        }
    }
}
