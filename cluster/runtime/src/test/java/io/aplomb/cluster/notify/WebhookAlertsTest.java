package io.aplomb.cluster.notify;

import static io.aplomb.cluster.notify.AlertClusterFixture.alert;
import static io.aplomb.cluster.notify.AlertClusterFixture.pairs;
import static io.aplomb.cluster.notify.AlertClusterFixture.recipient;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.SlowTest;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests webhook alerts against an HTTP server. */
@Execution(ExecutionMode.CONCURRENT)
class WebhookAlertsTest {
    @TempDir Path directory;

    /** A received request. */
    private record Post(String path, Map<String, String> headers, String body) {}

    /** Accepts posts after rejecting a given number of them. */
    private static final class Receiver implements AutoCloseable {
        private final HttpServer server;
        private final BlockingQueue<Post> posts = new LinkedBlockingQueue<>();
        private final AtomicInteger refusals;
        private final int status;
        private volatile CountDownLatch beforeResponse = new CountDownLatch(0);

        Receiver(int refusals, int status) throws IOException {
            this(
                    HttpServer.create(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50),
                    refusals,
                    status);
        }

        Receiver(HttpServer server, int refusals, int status) {
            this.server = server;
            this.refusals = new AtomicInteger(refusals);
            this.status = status;
            server.createContext("/", this::take);
            server.start();
        }

        private void take(HttpExchange exchange) throws IOException {
            Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            exchange.getRequestHeaders()
                    .forEach((name, values) -> headers.put(name, values.getFirst()));
            String body =
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            boolean refused = refusals.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
            posts.add(new Post(exchange.getRequestURI().toString(), headers, body));
            try {
                beforeResponse.await();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            exchange.sendResponseHeaders(refused ? status : 204, -1);
            exchange.close();
        }

        String url() {
            return (server instanceof HttpsServer ? "https" : "http")
                    + "://127.0.0.1:"
                    + server.getAddress().getPort()
                    + "/hook?team=ops";
        }

        Post next() throws InterruptedException {
            Post post = posts.poll(60, TimeUnit.SECONDS);
            assertThat(post).as("a post within 60 s").isNotNull();
            return post;
        }

        @Override
        public void close() {
            server.stop(0);
        }
    }

    private static String hmacSha256(String key, String text) throws Exception {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
        return HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
    }

    private void keytool(String... arguments) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of(arguments));
        command.addAll(
                List.of("-keystore", "keys.p12", "-storepass", "changeit", "-alias", "server"));
        Process process =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    /** Returns an HTTPS server whose certificate is trusted only through {@code ca.pem}. */
    private HttpsServer secureServer() throws Exception {
        keytool("-genkeypair", "-keyalg", "EC", "-dname", "CN=hook", "-ext", "san=ip:127.0.0.1");
        keytool("-exportcert", "-rfc", "-file", "ca.pem");
        KeyStore keys = KeyStore.getInstance("PKCS12");
        char[] password = "changeit".toCharArray();
        try (InputStream in = Files.newInputStream(directory.resolve("keys.p12"))) {
            keys.load(in, password);
        }
        KeyManagerFactory managers =
                KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        HttpsServer server =
                HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50);
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        return server;
    }

    @Test
    @SlowTest
    void receiver_withAPrivateCa_isTrustedThroughTheCaFile() throws Exception {
        try (Receiver receiver = new Receiver(secureServer(), 0, 0);
                AlertClusterFixture cluster =
                        new AlertClusterFixture(
                                alert(
                                        "aplomb:webhook",
                                        pairs(
                                                "instance_attributes",
                                                "ca-file",
                                                directory.resolve("ca.pem").toString()),
                                        recipient("r", receiver.url())))) {
            cluster.lost(cluster.upAnd("n3"));
            assertThat(receiver.next().body()).contains("\"cluster\"");
            cluster.awaitDelivered("a/r");
        }
    }

    @Test
    void alarm_isAJsonObject_thatIdentifiesItsSender() throws Exception {
        Path secret = Files.writeString(directory.resolve("secret"), "key\n");
        Path token = Files.writeString(directory.resolve("token"), "t0k\n");
        try (Receiver receiver = new Receiver(0, 0);
                AlertClusterFixture cluster =
                        new AlertClusterFixture(
                                alert(
                                        "aplomb:webhook",
                                        pairs(
                                                "instance_attributes",
                                                "secret-file",
                                                secret.toString(),
                                                "token-file",
                                                token.toString(),
                                                "header.X-Team",
                                                "ops"),
                                        pairs("meta_attributes", "group-by-cause", "false"),
                                        recipient("r", receiver.url())))) {
            cluster.lost(cluster.upAnd("n3"));
            receiver.next();
            Post alarm = receiver.next();

            assertThat(alarm.path()).isEqualTo("/hook?team=ops");
            assertThat(alarm.headers())
                    .containsEntry("Content-Type", "application/json")
                    .containsEntry("Authorization", "Bearer t0k")
                    .containsEntry("X-Team", "ops")
                    .containsEntry("X-Aplomb-Delivery", "4711-2-2")
                    .containsEntry(
                            "X-Aplomb-Signature", "sha256=" + hmacSha256("key", alarm.body()));
            assertThat(alarm.body())
                    .startsWith(
                            "{\"cluster\":\"shop\",\"cluster_id\":\"4711\",\"status\":\"alarm\","
                                    + "\"incident\":2,\"subject\":\"ALARM: node n3 is lost"
                                    + " (silent)\",")
                    .endsWith(
                            "\"told_by\":\"n1\",\"events\":[{\"number\":2,"
                                    + "\"at\":\"2026-11-21T21:56:58.599Z\",\"kind\":\"node\","
                                    + "\"node\":\"n3\",\"nodeid\":\"3\",\"desc\":\"lost\"}]}");
        }
    }

    @Test
    @SlowTest
    void secrets_inTheAddressAndInAHeader_areExpanded() throws Exception {
        try (Receiver receiver = new Receiver(0, 0);
                AlertClusterFixture cluster =
                        new AlertClusterFixture(
                                alert(
                                        "aplomb:webhook",
                                        pairs(
                                                "instance_attributes",
                                                "header.X-Key",
                                                "{secret:key}"),
                                        recipient("r", receiver.url() + "&t={secret:token}")))) {
            cluster.up("n3");
            Post post = receiver.next();
            assertThat(post.path()).endsWith("&t=value-of-token");
            assertThat(post.headers()).containsEntry("X-Key", "value-of-key");
        }
    }

    @Test
    @SlowTest
    void serverError_isRetried_withTheSameDeliveryId() throws Exception {
        try (Receiver receiver = new Receiver(2, 503);
                AlertClusterFixture cluster =
                        new AlertClusterFixture(
                                alert("aplomb:webhook", recipient("r", receiver.url())))) {
            cluster.up("n3");
            cluster.awaitDelivered("a/r");

            String first = receiver.next().headers().get("X-Aplomb-Delivery");
            assertThat(receiver.next().headers()).containsEntry("X-Aplomb-Delivery", first);
            assertThat(receiver.next().headers()).containsEntry("X-Aplomb-Delivery", first);
            assertThat(receiver.posts).isEmpty();
        }
    }

    @Test
    @SlowTest
    void lastingFailure_isRecorded_andRepeatedByTheNextLeader() throws Exception {
        try (Receiver receiver = new Receiver(Integer.MAX_VALUE, 503);
                AlertClusterFixture cluster =
                        new AlertClusterFixture(
                                alert("aplomb:webhook", recipient("r", receiver.url())))) {
            cluster.upNow("n3");
            Polling.await("the failure", () -> !cluster.results.isEmpty(), () -> "");
            assertThat(cluster.results).containsExactly("the server returned status 503");

            receiver.refusals.set(0);
            cluster.changeLeader();
            cluster.awaitDelivered("a/r");
            assertThat(cluster.results).endsWith("sent");
        }
    }

    @Test
    @SlowTest
    void correctedRecipient_getsTheAlertThatWasBeingRepeated() throws Exception {
        CountDownLatch corrected = new CountDownLatch(1);
        try (Receiver wrong = new Receiver(Integer.MAX_VALUE, 503);
                Receiver right = new Receiver(0, 0);
                AlertClusterFixture cluster =
                        new AlertClusterFixture(
                                alert("aplomb:webhook", recipient("r", wrong.url())))) {
            wrong.beforeResponse = corrected;
            cluster.upNow("n3");
            wrong.next();
            cluster.configure(alert("aplomb:webhook", recipient("r", right.url())));
            corrected.countDown();
            assertThat(right.next().body()).contains("node n3 is online");
        }
    }

    @Test
    @SlowTest
    void receiver_thatRefuses_isNotTriedAgain() throws Exception {
        try (Receiver receiver = new Receiver(1, 403);
                AlertClusterFixture cluster =
                        new AlertClusterFixture(
                                alert("aplomb:webhook", recipient("r", receiver.url())))) {
            cluster.up("n3");
            cluster.awaitDelivered("a/r");

            receiver.next();
            assertThat(receiver.posts).isEmpty();
        }
    }

    @Test
    @SlowTest
    void invalidUrl_doesNotBlockLaterAlerts() throws Exception {
        try (AlertClusterFixture cluster =
                new AlertClusterFixture(alert("aplomb:webhook", recipient("r", "no url at all")))) {
            cluster.up("n3");
            cluster.awaitDelivered("a/r");
        }
    }

    @Test
    void testAlert_reportsTheResultOfEachRecipient() throws Exception {
        try (Receiver receiver = new Receiver(1, 403);
                AlertClusterFixture cluster =
                        new AlertClusterFixture(
                                alert(
                                        "aplomb:webhook",
                                        recipient("r", receiver.url()),
                                        recipient("s", receiver.url() + "2")))) {
            assertThat(cluster.test()).containsExactly("the server returned status 403", "sent");
            assertThat(receiver.next().body()).contains("this is a test alert");
        }
    }
}
