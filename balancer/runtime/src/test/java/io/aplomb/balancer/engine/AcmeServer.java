package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.RequiredTool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Pebble, the Let's Encrypt test CA, on private ports, with a DNS server that resolves every name
 * to this machine.
 */
final class AcmeServer implements AutoCloseable {

    private final int port = Ports.free();
    private final int managementPort = Ports.free();
    private final int namesPort = Ports.free();
    private final Process dnsServer;
    private final Process authority;

    /**
     * Starts the CA.
     *
     * @param directory the directory for its configuration
     * @param httpPort the port on which it validates HTTP challenges
     * @param tlsPort the port on which it validates TLS-ALPN challenges
     */
    AcmeServer(Path directory, int httpPort, int tlsPort) throws Exception {
        this(RequiredTool.path("pebble"), directory, httpPort, tlsPort);
    }

    /** Starts a particular version of the CA. */
    AcmeServer(Path program, Path directory, int httpPort, int tlsPort) throws Exception {
        int namePort = Ports.free();
        String certificate = ServerUnderTest.certificate("self-pkcs8.pem");
        Path config = directory.resolve("pebble.json");
        Files.writeString(
                config,
                """
                {"pebble": {"listenAddress": "127.0.0.1:%d", "managementListenAddress": "127.0.0.1:%d",
                  "certificate": "%s", "privateKey": "%s", "httpPort": %d, "tlsPort": %d}}
                """
                        .formatted(
                                port, managementPort, certificate, certificate, httpPort, tlsPort));
        this.dnsServer =
                start(
                        directory,
                        RequiredTool.path("pebble-challtestsrv"),
                        List.of(
                                "-defaultIPv6",
                                "",
                                "-dns01",
                                "127.0.0.1:" + namePort,
                                "-http01",
                                "",
                                "-https01",
                                "",
                                "-tlsalpn01",
                                "",
                                "-management",
                                "127.0.0.1:" + namesPort));
        this.authority =
                start(
                        directory,
                        program,
                        List.of(
                                "-config",
                                config.toString(),
                                "-dnsserver",
                                "127.0.0.1:" + namePort));
        awaitPort(dnsServer, namePort);
        awaitPort(dnsServer, namesPort);
        awaitPort(authority, port);
    }

    private static Process start(Path directory, Path program, List<String> arguments)
            throws IOException {
        ProcessBuilder builder = new ProcessBuilder(program.toString());
        builder.command().addAll(arguments);
        builder.environment()
                .putAll(
                        Map.of(
                                "PEBBLE_VA_NOSLEEP",
                                "1",
                                "PEBBLE_WFE_NONCEREJECT",
                                "0",
                                "PEBBLE_AUTHZREUSE",
                                "100"));
        return builder.redirectErrorStream(true)
                .redirectOutput(directory.resolve(program.getFileName() + ".log").toFile())
                .start();
    }

    private static void awaitPort(Process process, int port) throws Exception {
        Polling.await("port " + port, () -> !process.isAlive() || accepts(port), process::toString);
    }

    private static boolean accepts(int port) {
        try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Makes a name lead to another loopback address, or to this machine's again. */
    void setMoved(String name, boolean moved) throws Exception {
        URI operation =
                URI.create(
                        "http://127.0.0.1:%d/%s-a".formatted(namesPort, moved ? "add" : "clear"));
        String body = "{\"host\": \"%s.\", \"addresses\": [\"127.0.0.2\"]}".formatted(name);
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request =
                    HttpRequest.newBuilder(operation)
                            .POST(HttpRequest.BodyPublishers.ofString(body))
                            .build();
            assertThat(client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
                    .isEqualTo(200);
        }
    }

    String directory() {
        return "https://localhost:" + port + "/dir";
    }

    /** Returns the address of an operation of Pebble's own management interface. */
    URI management(String operation) {
        return URI.create("https://localhost:%d/%s/".formatted(managementPort, operation));
    }

    /** Returns the path of the certificate to trust for the CA's own TLS endpoint. */
    static String trust() {
        return ServerUnderTest.certificate("self-pkcs8.pem");
    }

    @Override
    public void close() {
        authority.destroyForcibly();
        dnsServer.destroyForcibly();
    }
}
