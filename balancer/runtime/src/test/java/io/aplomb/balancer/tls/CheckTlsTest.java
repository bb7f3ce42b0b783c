package io.aplomb.balancer.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.balancer.model.CertificateSearch;
import io.aplomb.balancer.model.TlsClient;
import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Runs TLS checks against a JDK server that has the certificate of www.example.test. */
final class CheckTlsTest {

    private static final long TIMEOUT_S = 30;

    @Test
    void verified_byItsAuthority_passes() throws Exception {
        assertThat(handshake(verifying("ca.pem", null, null), null, false)).isEqualTo("");
    }

    @Test
    void verified_byAnotherAuthority_fails() {
        assertThatThrownBy(() -> handshake(verifying("self-pkcs8.pem", null, null), null, false))
                .isInstanceOf(SSLHandshakeException.class);
    }

    @Test
    void verifyHost_ofItsNames_passes() throws Exception {
        TlsClient settings = verifying("ca.pem", "a.wild.test", null);
        assertThat(handshake(settings, null, false)).isEqualTo("");
    }

    @Test
    void verifyHost_ofAnotherName_fails() {
        assertThatThrownBy(() -> handshake(verifying("ca.pem", "other.test", null), null, false))
                .hasMessageContaining("is not for other.test");
    }

    @Test
    void serverName_isSentAndVerified() {
        assertThatThrownBy(() -> handshake(verifying("ca.pem", null, null), "nobody.test", false))
                .hasMessageContaining("is not for nobody.test");
    }

    @Test
    void verifyNone_takesAnyName() throws Exception {
        TlsClient unverified = client(false, null, null, null);
        assertThat(handshake(unverified, "nobody.test", false)).isEqualTo("");
    }

    @Test
    void certificate_isShownToAServerThatAsksForIt() throws Exception {
        TlsClient settings = verifying("ca.pem", null, "other-sec1.pem");
        assertThat(handshake(settings, null, true)).isEqualTo("CN=other.example.test");
    }

    /** Returns the subject of the certificate that the server saw, or an empty string. */
    private static String handshake(
            TlsClient client, @Nullable String name, boolean requestsClientCertificate)
            throws Exception {
        CheckTls settings = settings(client);
        SSLContext serving = settings(client(true, "ca.pem", null, "site-pkcs1.pem")).context();
        InetAddress here = InetAddress.getLoopbackAddress();
        try (SSLServerSocket listening =
                (SSLServerSocket) serving.getServerSocketFactory().createServerSocket(0, 1, here)) {
            listening.setNeedClientAuth(requestsClientCertificate);
            CompletableFuture<String> seen =
                    CompletableFuture.supplyAsync(
                            () -> accept(listening, requestsClientCertificate));
            try (Socket plain = new Socket(here, listening.getLocalPort());
                    SSLSocket tls = settings.over(plain, "127.0.0.1", name)) {
                tls.startHandshake();
                assertThat(tls.getInputStream().read()).isEqualTo('+');
            }
            return seen.get(TIMEOUT_S, TimeUnit.SECONDS);
        }
    }

    private static CheckTls settings(TlsClient client) throws Exception {
        TlsFileReader reader = new TlsFileReader(TlsFiles.none(CertificateSearch.DEFAULT));
        reader.read(client);
        return CheckTlsContexts.of(client, reader.files());
    }

    private static String accept(SSLServerSocket listening, boolean requestsClientCertificate) {
        try (SSLSocket accepted = (SSLSocket) listening.accept()) {
            accepted.getOutputStream().write('+');
            return requestsClientCertificate
                    ? accepted.getSession().getPeerPrincipal().getName()
                    : "";
        } catch (IOException e) {
            return e.toString();
        }
    }

    private static TlsClient verifying(
            String authority, @Nullable String verifyHost, @Nullable String certificate) {
        return client(true, authority, verifyHost, certificate);
    }

    private static TlsClient client(
            boolean verify,
            @Nullable String authority,
            @Nullable String verifyHost,
            @Nullable String certificate) {
        return new TlsClient(
                verify,
                authority == null ? null : file(authority),
                null,
                verifyHost,
                certificate == null ? null : file(certificate),
                null,
                List.of(),
                List.of(),
                null,
                null,
                null,
                null,
                null,
                false,
                false,
                Integer.MAX_VALUE,
                false);
    }

    private static String file(String name) {
        return ProjectDirectory.unquoted("src/test/resources/tls/" + name);
    }
}
