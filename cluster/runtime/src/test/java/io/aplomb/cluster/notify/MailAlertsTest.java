package io.aplomb.cluster.notify;

import static io.aplomb.cluster.notify.AlertClusterFixture.alert;
import static io.aplomb.cluster.notify.AlertClusterFixture.pairs;
import static io.aplomb.cluster.notify.AlertClusterFixture.recipient;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.model.Element;
import io.aplomb.testkit.FakeSmtpServer;
import io.aplomb.testkit.NamedTlsServer;
import io.aplomb.testkit.SlowTest;
import jakarta.mail.internet.MimeUtility;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests email alerts against an SMTP server. */
@Execution(ExecutionMode.CONCURRENT)
@SlowTest
class MailAlertsTest {
    @TempDir Path directory;

    private static Element mail(FakeSmtpServer server, String... more) {
        List<String> options =
                new ArrayList<>(
                        List.of(
                                "server", "127.0.0.1:" + server.port(),
                                "from", "cluster@example.org",
                                "helo", "n1.example.org"));
        options.addAll(List.of(more));
        return alert(
                "aplomb:mail",
                pairs("instance_attributes", options.toArray(String[]::new)),
                recipient("r", "ops@example.org, boss@example.org"));
    }

    @Test
    void alarm_andItsFollowUp_areDelivered() throws Exception {
        try (FakeSmtpServer server = new FakeSmtpServer();
                AlertClusterFixture cluster = new AlertClusterFixture(mail(server))) {
            cluster.lost(cluster.upAnd("n3"));
            assertThat(server.next()).anyMatch(line -> line.startsWith("Subject: [shop] notice"));
            assertThat(server.next())
                    .contains(
                            "EHLO n1.example.org",
                            "MAIL FROM:<cluster@example.org>",
                            "RCPT TO:<ops@example.org>",
                            "RCPT TO:<boss@example.org>",
                            "Subject: [shop] ALARM: node n3 is lost (silent)",
                            "X-Aplomb-Status: alarm",
                            "X-Aplomb-Incident: 4711-2",
                            "References: <incident-4711-2@aplomb.invalid>",
                            "Incident 2. Cluster shop, reported by n1.");
            cluster.up("n3");
            assertThat(server.next())
                    .contains("X-Aplomb-Status: recovered")
                    .anyMatch(line -> line.matches(".*  node n3 is back online, .* s after.*"));
            cluster.awaitDelivered("a/r");
            assertThat(server.isEmpty()).isTrue();
        }
    }

    @Test
    void french_isUsedWhenConfigured() throws Exception {
        try (FakeSmtpServer server = new FakeSmtpServer();
                AlertClusterFixture cluster = new AlertClusterFixture(mail(server, "lang", "fr"))) {
            cluster.lost(cluster.upAnd("n3"));
            server.next();
            List<String> transcript = server.next();
            String subject =
                    transcript.stream()
                            .filter(line -> line.startsWith("Subject:"))
                            .findFirst()
                            .get();
            assertThat(MimeUtility.decodeText(MimeUtility.unfold(subject)))
                    .contains("[shop] ALERTE : le nœud n3 est perdu");
        }
    }

    @Test
    void busyServer_isRetried() throws Exception {
        try (FakeSmtpServer server = new FakeSmtpServer()) {
            server.rejectAsBusy(2);
            try (AlertClusterFixture cluster = new AlertClusterFixture(mail(server))) {
                cluster.up("n3");
                server.awaitRejection();
                server.awaitRejection();
                assertThat(server.next()).contains("X-Aplomb-Status: notice");
            }
        }
    }

    @Test
    void refusedRecipient_isRecorded_andNotTriedAgain() throws Exception {
        try (FakeSmtpServer server = new FakeSmtpServer();
                AlertClusterFixture cluster = new AlertClusterFixture(mail(server))) {
            server.refuse("ops@example.org");
            server.refuse("boss@example.org");
            cluster.upNow("n3");
            cluster.awaitDelivered("a/r");
            assertThat(cluster.results).containsExactly("550 nobody of that name");
        }
    }

    @Test
    void server_isTheConfiguredOne_andNotLocalhost() throws Exception {
        try (FakeSmtpServer local = new FakeSmtpServer()) {
            Element other =
                    alert(
                            "aplomb:mail",
                            pairs("instance_attributes", "server", "127.0.0.2:" + local.port()),
                            recipient("r", "ops@example.org"));
            assertThat(test(other)).isNotEqualTo("sent");
            assertThat(test(mail(local))).isEqualTo("sent");
        }
    }

    @Test
    void deadServer_doesNotBlockAlertsForever() throws Exception {
        FakeSmtpServer dead = new FakeSmtpServer();
        dead.close();
        try (AlertClusterFixture cluster = new AlertClusterFixture(mail(dead, "retries", "1"))) {
            cluster.up("n3");
            cluster.awaitDelivered("a/r");
        }
    }

    @Test
    void login_followsStartTls_andOnlyWithATrustedCertificate() throws Exception {
        String file =
                Files.writeString(directory.resolve("password"), "value-of-smtp\n").toString();
        try (NamedTlsServer keys = new NamedTlsServer(directory, "ip:127.0.0.1", "");
                FakeSmtpServer server = new FakeSmtpServer()) {
            server.demandLogin(keys.context(), "value-of-smtp");
            String ca = keys.certificate().toString();
            assertThat(test(mail(server, "user", "me", "password", "{secret:smtp}", "ca-file", ca)))
                    .isEqualTo("sent");
            assertThat(server.next()).anyMatch(line -> line.startsWith("AUTH PLAIN "));
            assertThat(test(mail(server, "user", "me", "password-file", file, "ca-file", ca)))
                    .isEqualTo("sent");
            assertThat(test(mail(server, "user", "me", "password", "{secret:old}", "ca-file", ca)))
                    .isEqualTo("535 wrong password");
            assertThat(test(mail(server, "user", "me", "password", "{secret:smtp}")))
                    .contains("certification path");
            assertThat(test(mail(server, "user", "me", "password-file", file, "tls", "no")))
                    .contains("a login needs TLS");
        }
    }

    private static String test(Element alert) throws InterruptedException {
        try (AlertClusterFixture cluster = new AlertClusterFixture(alert)) {
            return cluster.test().getFirst();
        }
    }

    @Test
    void login_isNotSent_toAServerWithoutTls() throws Exception {
        Path file = Files.writeString(directory.resolve("password"), "secret\n");
        try (FakeSmtpServer server = new FakeSmtpServer()) {
            server.offer("AUTH PLAIN");
            try (AlertClusterFixture cluster =
                    new AlertClusterFixture(
                            mail(
                                    server,
                                    "user",
                                    "me",
                                    "password-file",
                                    file.toString(),
                                    "retries",
                                    "0"))) {
                cluster.up("n3");
                cluster.awaitDelivered("a/r");
                assertThat(server.isEmpty()).isTrue();
            }
        }
    }
}
