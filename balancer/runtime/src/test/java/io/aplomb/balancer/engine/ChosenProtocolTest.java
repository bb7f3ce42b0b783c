package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Ports;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code bind ... alpn} with the JDK's HTTP client, which supports both versions. */
class ChosenProtocolTest {

    @ParameterizedTest
    @CsvSource({"'h2,http/1.1', HTTP_2, 2.0 h2", "http/1.1, HTTP_1_1, 1.1 http/1.1"})
    void client_supportingBoth_getsWhatTheBindOffers(
            String offered, HttpClient.Version version, String seen) throws Exception {
        int port = Ports.free();
        String config =
                """
                frontend f
                    bind 127.0.0.1:%d ssl crt %s alpn %s
                    http-request return status 200 content-type text/plain lf-string "%%[req.ver] %%[ssl_fc_alpn]"
                """
                        .formatted(port, ServerUnderTest.certificate("site-pkcs1.pem"), offered);
        try (ServerUnderTest _ = ServerUnderTest.start(config);
                HttpClient client = HttpClient.newBuilder().sslContext(trustingAll()).build()) {
            HttpRequest request =
                    HttpRequest.newBuilder(URI.create("https://127.0.0.1:%d/".formatted(port)))
                            .timeout(Duration.ofSeconds(60))
                            .build();
            var response = client.send(request, BodyHandlers.ofString());
            assertThat(response.version()).isEqualTo(version);
            assertThat(response.body()).isEqualTo(seen);
        }
    }

    private static SSLContext trustingAll() throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new TrustingAll()}, new SecureRandom());
        return context;
    }

    /**
     * An extended trust manager, because the JDK wraps any other kind in its own host name check.
     */
    private static final class TrustingAll extends X509ExtendedTrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
