package io.aplomb.host.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.aplomb.api.notify.Notification;
import io.aplomb.testkit.NamedTlsServer;
import io.aplomb.testkit.SlowTest;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the libraries behind the senders ignore a common name beside DNS names. */
class CertificateNameTest {
    private static final long TIMEOUT_MS = 30_000;

    @TempDir private Path files;

    @SlowTest
    @ParameterizedTest
    @CsvSource({"dns:localhost, true", "dns:other.test, false"})
    void mail_needsAMatchingDnsName(String alternativeName, boolean accepted) throws Exception {
        try (NamedTlsServer server = new NamedTlsServer(files, alternativeName, "220 ready\r\n")) {
            Map<String, String> options =
                    Map.of(
                            "tls",
                            "yes",
                            "server",
                            "localhost:" + server.port(),
                            "ca-file",
                            server.certificate().toString());
            Destination destination = new Destination("mail", "", options, TIMEOUT_MS);
            // The server hangs up after the first command.
            assertThat(
                            catchThrowable(() ->
                                    MailSender.send(
                                            destination,
                                            List.of("a@example.org"),
                                            "n1",
                                            new MailMessage("subject", "text"))))
                    .isInstanceOf(UndeliveredException.class);
            assertThat(server.wasReached()).isEqualTo(accepted);
        }
    }

    @SlowTest
    @ParameterizedTest
    @CsvSource({"dns:localhost, true", "dns:other.test, false"})
    void webhook_needsAMatchingDnsName(String alternativeName, boolean accepted) throws Exception {
        try (NamedTlsServer server =
                        new NamedTlsServer(files, alternativeName, NamedTlsServer.HTTP_OK);
                WebhookSender sender = new WebhookSender()) {
            Destination destination =
                    new Destination(
                            "webhook",
                            "https://localhost:" + server.port(),
                            Map.of("ca-file", server.certificate().toString()),
                            TIMEOUT_MS);
            Throwable _ = catchThrowable(() -> sender.send(destination, notification()));
            assertThat(server.wasReached()).isEqualTo(accepted);
        }
    }

    @Test
    void webhook_trustsAnAuthority_thatIsInstalledAfterTheFirstDelivery() throws Exception {
        AtomicReference<SSLContext> installed = new AtomicReference<>(TrustFile.ofMachine());
        try (NamedTlsServer server =
                        new NamedTlsServer(files, "dns:localhost", NamedTlsServer.HTTP_OK);
                WebhookSender sender = new WebhookSender(installed::get)) {
            String url = "https://localhost:" + server.port();
            Destination destination = new Destination("webhook", url, Map.of(), TIMEOUT_MS);
            assertThat(catchThrowable(() -> sender.send(destination, notification())))
                    .isInstanceOf(UndeliveredException.class);
            assertThat(server.wasReached()).isFalse();

            Map<String, String> authority = Map.of("ca-file", server.certificate().toString());
            installed.set(
                    TrustFile.of(new Destination("webhook", url, authority, TIMEOUT_MS))
                            .orElseThrow());
            Throwable _ = catchThrowable(() -> sender.send(destination, notification()));
            assertThat(server.wasReached()).isTrue();
        }
    }

    private static Notification notification() {
        Notification.Entry entry = new Notification.Entry(1, 0, Map.of());
        return new Notification(
                new Notification.Origin("c", "id", "n1", ZoneOffset.UTC),
                Notification.Status.values()[0],
                1,
                "",
                "subject",
                "text",
                List.of(entry),
                entry);
    }
}
