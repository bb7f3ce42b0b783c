package io.aplomb.storage.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the first requests to a server, with the first restic on the search path. */
@SystemTest
class RemoteRepositoryTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    @TempDir Path directory;

    private Restic open(String location) throws Exception {
        return Restic.open(
                RequiredTool.path("restic").toString(),
                new Repository("vault", location, "key", "login:secret", ""),
                directory,
                directory.resolve("cache"));
    }

    @Test
    void firstCommand_toAClosedPort_failsWithTheReason_andWithoutTheLogin() throws Exception {
        try (Restic restic = open("rest:http://127.0.0.1:" + Ports.free())) {
            restic.limitContact(Duration.ofSeconds(10));

            assertThatThrownBy(restic::snapshots)
                    .isExactlyInstanceOf(IOException.class)
                    .hasMessageContaining("connection refused")
                    .hasMessageNotContaining("login");
        }
    }

    @Test
    void firstCommand_toASilentServer_isGivenUp() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, LOOPBACK);
                Restic restic =
                        open("s3:http://127.0.0.1:%d/vault".formatted(silent.getLocalPort()))) {
            restic.limitContact(Duration.ofSeconds(1));

            assertThatThrownBy(() -> restic.readAll("latest"))
                    .isExactlyInstanceOf(IOException.class)
                    .hasMessage(
                            "cannot open the repository within 1 s: its server does not answer");
        }
    }

    @Test
    void requests_toABucketWithARegion_areSignedForIt() throws Exception {
        List<String> signatures = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    signatures.add(exchange.getRequestHeaders().getFirst("Authorization"));
                    exchange.sendResponseHeaders(403, -1);
                    exchange.close();
                });
        server.start();
        try (Restic restic =
                open(
                        "s3:http://127.0.0.1:%d/vault?region=fr-par&bucket-lookup=path"
                                .formatted(server.getAddress().getPort()))) {
            assertThatThrownBy(restic::probe).hasMessageContaining("Access Denied");
            assertThatThrownBy(() -> restic.setAside("snapshots/x")).hasMessageContaining("403");
        } finally {
            server.stop(0);
        }

        assertThat(signatures).isNotEmpty().allMatch(each -> each.contains("/fr-par/s3/"));
    }
}
