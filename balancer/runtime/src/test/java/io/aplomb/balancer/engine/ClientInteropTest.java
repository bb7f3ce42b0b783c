package io.aplomb.balancer.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Ports;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Interoperability tests with curl and nghttp2's h2load, which share no code with the proxy. */
@SystemTest
class ClientInteropTest {
    private final EchoOrigin origin = new EchoOrigin();
    private final int port = Ports.free();

    @TempDir Path directory;

    @AfterEach
    void closeOrigin() {
        origin.close();
    }

    /**
     * Runs a program against the proxy, in a directory containing the file "page", and returns its
     * output.
     */
    private String run(String program, String options, String scheme) throws Exception {
        List<String> command = new ArrayList<>(List.of(RequiredTool.path(program).toString()));
        command.addAll(List.of(options.split("(?<!:) ")));
        command.add(scheme + "://127.0.0.1:" + port + "/");
        Files.writeString(directory.resolve("page"), EchoOrigin.PAGE);
        String tls =
                scheme.equals("https")
                        ? "ssl alpn h2,http/1.1 crt "
                                + ServerUnderTest.certificate("site-pkcs1.pem")
                        : "";
        String config =
                """
                listen f
                    bind 127.0.0.1:%d %s
                    compression algo gzip
                    server s 127.0.0.1:%d
                """
                        .formatted(port, tls, origin.port());
        try (var _ = ServerUnderTest.start(config)) {
            Process process =
                    new ProcessBuilder(command)
                            .directory(directory.toFile())
                            .redirectErrorStream(true)
                            .start();
            String output = new String(process.getInputStream().readAllBytes(), ISO_8859_1);
            assertThat(process.waitFor()).as(output).isZero();
            return output;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "http, 1.1, --http1.0",
        "http, 1.1, --compressed",
        "http, 1.1, -H Transfer-Encoding: chunked --data-binary @page",
        "http, 2, --http2-prior-knowledge --data-binary @page",
        "https, 1.1, --http1.1 --tls-max 1.2 -T page --expect100-timeout 0.01",
        "https, 2, --http2 --tlsv1.3 --compressed --data-binary @page"
    })
    void curl_inEachProtocol_getsTheBodyUnchanged(String scheme, String version, String options)
            throws Exception {
        assertThat(
                        run(
                                "curl",
                                "-q -sSk --noproxy * -m 60 -o got -w %{http_code}/%{http_version} "
                                        + options,
                                scheme))
                .isEqualTo("200/" + version);
        assertThat(directory.resolve("got")).hasSameBinaryContentAs(directory.resolve("page"));
    }

    @ParameterizedTest
    @CsvSource({
        "http, h2c, -m 25",
        "https, h2, -m 10 -d page",
        "https, h2, -m 10 -w 12 -W 16",
        "http, http/1.1, --h1 -m 10"
    })
    void h2load_withManyRequestsAtATime_getsEveryByte(
            String scheme, String protocol, String options) throws Exception {
        assertThat(run("h2load", "-n 100 -c 2 -T 60 " + options, scheme))
                .contains(
                        "Application protocol: " + protocol,
                        "100 succeeded, 0 failed",
                        "100 2xx",
                        "(" + 100 * EchoOrigin.PAGE.length() + ") data");
    }
}
