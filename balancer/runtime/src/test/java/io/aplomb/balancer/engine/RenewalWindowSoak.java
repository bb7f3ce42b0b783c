package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.host.rpc.Json;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the renewal window of RFC 9773, which the Pebble of Debian 12 lacks. */
@SystemTest
class RenewalWindowSoak {
    private static final Path PEBBLE =
            Path.of("/var/cache/aplomb-tests/programs-testing/usr/bin/pebble");

    @TempDir private Path folder;
    private final int httpPort = Ports.free();

    @Test
    void certificate_isRenewedInTheWindowOfTheAuthority_alsoByAnotherAccount() throws Exception {
        Path file = folder.resolve("site.pem");
        try (AcmeServer authority =
                new AcmeServer(RequiredTool.installed(PEBBLE), folder, httpPort, 1)) {
            try (ServerUnderTest _ = start(authority, "first")) {
                Polling.await("a certificate", () -> Files.exists(file), () -> "there is none");
            }

            Instant soon = Instant.now().plus(Duration.ofDays(2)).truncatedTo(ChronoUnit.SECONDS);
            setWindow(authority, Files.readString(file), soon);
            try (ServerUnderTest running = start(authority, "first")) {
                Polling.await(
                        "an earlier renewal",
                        () -> running.server().command("acme status").contains(soon.toString()),
                        () -> running.server().command("acme status"));
            }

            for (String account : new String[] {"first", "second"}) {
                String before = Files.readString(file);
                setWindow(authority, before, Instant.now().minusSeconds(60));
                try (ServerUnderTest _ = start(authority, account)) {
                    Polling.await(
                            "a renewal",
                            () -> !Files.readString(file).equals(before),
                            () -> account);
                }
            }
            assertThat(Files.readAllLines(folder.resolve("pebble.log")))
                    .filteredOn(line -> line.contains("is a replacement of"))
                    .hasSize(1);
        }
    }

    private ServerUnderTest start(AcmeServer authority, String account) throws Exception {
        return ServerUnderTest.start(
                ServerUnderTest.global("httpclient.ssl.ca-file " + AcmeServer.trust())
                        + """
                        acme lab
                            directory %1$s
                            account-key %2$s/%3$s.key
                        crt-store
                            load crt %2$s/site.pem acme lab domains www.example.test
                        frontend f
                            bind 127.0.0.1:%4$d
                            bind 127.0.0.1:%5$d ssl crt %2$s/site.pem
                        """
                                .formatted(
                                        authority.directory(),
                                        folder,
                                        account,
                                        httpPort,
                                        Ports.free()));
    }

    /** Makes the authority suggest a window of one second. */
    private static void setWindow(AcmeServer authority, String pem, Instant start)
            throws Exception {
        String window =
                Json.write(
                        Map.of(
                                "suggestedWindow",
                                Map.of(
                                        "start",
                                        start.toString(),
                                        "end",
                                        start.plusSeconds(1).toString())));
        String leaf =
                pem.substring(
                                pem.indexOf("-----BEGIN CERTIFICATE"),
                                pem.indexOf("-----END CERTIFICATE"))
                        + "-----END CERTIFICATE-----\n";
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        HttpRequest request =
                HttpRequest.newBuilder(authority.management("set-renewal-info"))
                        .POST(
                                HttpRequest.BodyPublishers.ofString(
                                        Json.write(
                                                Map.of(
                                                        "Certificate",
                                                        leaf,
                                                        "ARIResponse",
                                                        window))))
                        .build();
        try (HttpClient client = HttpClient.newBuilder().sslContext(tls).build()) {
            assertThat(client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
                    .isEqualTo(200);
        }
    }
}
