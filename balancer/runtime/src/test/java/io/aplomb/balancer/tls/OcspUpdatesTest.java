package io.aplomb.balancer.tls;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.aplomb.balancer.haproxy.compile.LoadOptions;
import io.aplomb.balancer.haproxy.compile.LoadResult;
import io.aplomb.balancer.haproxy.syntax.ConfigSource;
import io.aplomb.balancer.nginx.compile.NginxConfig;
import io.aplomb.balancer.service.DiskFiles;
import io.aplomb.testkit.Polling;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.bouncycastle.asn1.x509.AccessDescription;
import org.bouncycastle.asn1.x509.AuthorityInformationAccess;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.cert.ocsp.OCSPReq;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** nginx's {@code ssl_stapling}, with a responder in this process. */
class OcspUpdatesTest {
    private final TestCertificate authority = TestCertificate.root("authority");
    private final HttpServer responder =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final TestCertificate leaf =
            authority.issue(
                    "site",
                    9,
                    Extension.create(
                            Extension.authorityInfoAccess,
                            false,
                            new AuthorityInformationAccess(
                                    AccessDescription.id_ad_ocsp,
                                    new GeneralName(
                                            GeneralName.uniformResourceIdentifier,
                                            "http://127.0.0.1:"
                                                    + responder.getAddress().getPort()))));
    private final AtomicReference<byte[]> response =
            new AtomicReference<>(authority.ocspResponseFor(leaf, 5));
    @TempDir private Path directory;

    OcspUpdatesTest() throws Exception {
        responder.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        boolean asked =
                                new OCSPReq(exchange.getRequestBody().readAllBytes())
                                        .getRequestList()[0]
                                        .getCertID()
                                        .getSerialNumber()
                                        .equals(leaf.certificate().getSerialNumber());
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody().write(asked ? response.get() : new byte[0]);
                    }
                });
        responder.start();
    }

    @AfterEach
    void stop() {
        responder.stop(0);
    }

    private LoadedTlsContexts load(TestCertificate site, String directives) throws Exception {
        Files.writeString(directory.resolve("site.pem"), site.pem());
        Files.writeString(directory.resolve("ca.pem"), authority.pem());
        String text =
                "server { listen 127.0.0.1:1 ssl; ssl_certificate site.pem; ssl_stapling on; %s }"
                        .formatted(directives);
        LoadResult result =
                NginxConfig.load(
                        List.of(new ConfigSource(directory + "/nginx.conf", text)),
                        new DiskFiles(directory),
                        LoadOptions.forHost("test"));
        return LoadedTlsContexts.load(
                requireNonNull(result.config(), result.diagnostics()::toString));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl_trusted_certificate ca.pem; ssl_stapling_verify on;",
                "ssl_stapling_file site.der;"
            })
    void start_responderOrFile_staplesItsResponse(String directives) throws Exception {
        Files.write(directory.resolve("site.der"), response.get());
        LoadedTlsContexts contexts = load(leaf, directives);
        Supplier<Stapling> stapling =
                () ->
                        requireNonNull(contexts.files().certificates().get(directory + "/site.pem"))
                                .stapling();

        try (OcspUpdates _ = OcspUpdates.start(contexts)) {
            Polling.await(
                    "the response", () -> stapling.get().response() != null, directory::toString);
        }

        assertThat(requireNonNull(stapling.get().response()).der().toArray())
                .isEqualTo(response.get());
    }

    @Test
    void fetch_forgedOrForeignResponse_isRejected() throws Exception {
        OcspSource source =
                load(leaf, "ssl_trusted_certificate ca.pem; ssl_stapling_verify on;")
                        .ocspSources()
                        .getFirst();
        List<X509Certificate> chain = List.of(leaf.certificate());

        response.set(
                new TestCertificate(authority.certificate(), leaf.key()).ocspResponseFor(leaf, 5));
        assertThatThrownBy(() -> source.fetch(chain, TestCertificate.NOW))
                .hasMessageContaining("signature");
        response.set(authority.ocspResponseFor(authority.issue("other", 9), 5));
        assertThatThrownBy(() -> source.fetch(chain, TestCertificate.NOW))
                .hasMessageContaining("does not match");
        response.set(new byte[1 << 20]);
        assertThatThrownBy(() -> source.fetch(chain, TestCertificate.NOW))
                .isInstanceOf(IOException.class);
    }

    @Test
    void load_withoutIssuerOrResponder_succeedsAndGivesTheReason() throws Exception {
        TestCertificate plain = authority.issue("plain", 9);
        OcspSource source = load(plain, "").ocspSources().getFirst();

        assertThat(source.obstacle(List.of(plain.certificate())))
                .contains("issuer certificate not found for certificate");
        assertThat(source.obstacle(List.of(plain.certificate(), authority.certificate())))
                .contains("no OCSP responder URL in the certificate");
    }
}
