package io.aplomb.balancer.protocol.http1;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.engine.RunningProxy;
import io.aplomb.balancer.state.Counter;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.zip.DataFormatException;
import java.util.zip.GZIPInputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests compressed bodies byte by byte. compression.vtc covers which responses are compressed. */
class CompressionTest {

    private static final int GZIP_HEADER_BYTES = 10;

    private static String config(ScriptedServer server, String algorithm) {
        return """
        frontend f
            bind 127.0.0.1:1
            compression algo %s
            default_backend b
        backend b
            server s 127.0.0.1:%d
        """
                .formatted(algorithm, server.port());
    }

    private static void request(Wire client) {
        client.send("GET / HTTP/1.1\r\nhost: h\r\naccept-encoding: gzip, deflate\r\n\r\n");
    }

    /**
     * Sends two requests on one connection, so that the second response gets a reused compressor.
     */
    @ParameterizedTest
    @ValueSource(strings = {"gzip", "deflate", "raw-deflate", "identity"})
    void body_large_decompressesCompletely(String algorithm) throws IOException {
        String text = text();
        String response =
                "HTTP/1.1 200 OK\r\ncontent-length: %d\r\n\r\n%s".formatted(text.length(), text);
        try (ScriptedServer origin = ScriptedServer.answering(response);
                RunningProxy proxy = RunningProxy.start(config(origin, algorithm));
                Wire client = proxy.connect("f")) {
            for (int i = 0; i < 2; i++) {
                request(client);
                assertThat(client.readHead()).contains("\r\ntransfer-encoding: chunked\r\n");
                byte[] body = body(client);
                assertThat(client.readUntil("\r\n")).isEqualTo("\r\n");
                assertThat(decoded(algorithm, body).equals(text)).isTrue();
            }
        }
    }

    /** Returns text of which half is incompressible and half highly compressible. */
    private static String text() {
        byte[] noise = new byte[200_000];
        new Random(7).nextBytes(noise);
        return new String(noise, StandardCharsets.ISO_8859_1) + "0123456789".repeat(20_000);
    }

    @Test
    void piece_sentBeforeTheRest_canBeReadAtOnce() throws DataFormatException {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy = RunningProxy.start(config(origin, "gzip"));
                Wire client = proxy.connect("f")) {
            request(client);
            Wire server = origin.accept();
            server.readHead();
            server.send("HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n5\r\nfirst\r\n");
            client.readHead();
            Inflater inflater = new Inflater(true);
            byte[] first = chunk(client);
            inflater.setInput(first, GZIP_HEADER_BYTES, first.length - GZIP_HEADER_BYTES);
            assertThat(inflated(inflater)).isEqualTo("first");

            server.send("6\r\nsecond\r\n0\r\nx-check: 7\r\n\r\n");
            inflater.setInput(body(client));
            assertThat(inflated(inflater)).isEqualTo("second");
            assertThat(client.readUntil("\r\n\r\n")).isEqualTo("x-check: 7\r\n\r\n");
            assertThat(proxy.nextLog()).isEqualTo("200 ---- 0 b/s");
            inflater.end();
        }
    }

    @Test
    void body_truncatedByTheServer_isTruncatedAtTheClient_whichIsOfferedNoRanges() {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy = RunningProxy.start(config(origin, "gzip"));
                Wire client = proxy.connect("f")) {
            request(client);
            Wire server = origin.accept();
            server.readHead();
            server.send(
                    "HTTP/1.1 200 OK\r\naccept-ranges: bytes\r\ncontent-length: 10\r\n\r\nhalf");
            assertThat(client.readHead()).contains("gzip").doesNotContain("accept-ranges");
            assertThat(chunk(client)).isNotEmpty();
            server.close();
            assertThat(client.readToEnd()).isEmpty();
            assertThat(proxy.nextLog()).isEqualTo("200 SD-- 0 b/s");
        }
    }

    @Test
    void response_beyondMaxcomprate_passesAsItIs() {
        String text = "x".repeat(5_000);
        String response = "HTTP/1.1 200 OK\r\ncontent-length: 5000\r\n\r\n" + text;
        try (ScriptedServer origin = ScriptedServer.answering(response);
                RunningProxy proxy =
                        RunningProxy.start("global\n    maxcomprate 1\n" + config(origin, "gzip"));
                Wire client = proxy.connect("f")) {
            request(client);
            assertThat(client.readMessage()).contains("\r\ncontent-encoding: gzip\r\n");
            request(client);
            assertThat(client.readMessage()).isEqualTo(response);
            assertThat(proxy.frontend("f").counters().sum(Counter.COMPRESSED_RESPONSES)).isOne();
            assertThat(proxy.backend("b").counters().sum(Counter.COMPRESSOR_IN)).isEqualTo(5_000);
        }
    }

    @ParameterizedTest
    @CsvSource({"tune.zlib.windowsize 8, false", "tune.zlib.memlevel 9, true"})
    void repetition_isFoundOnlyWithinTheWindow(String tuning, boolean found) throws IOException {
        String text = text().substring(0, 2_000).repeat(20);
        try (ScriptedServer origin =
                        ScriptedServer.answering(
                                "HTTP/1.1 200 OK\r\nContent-Length: 40000\r\n\r\n" + text);
                RunningProxy proxy =
                        RunningProxy.start("global\n" + tuning + "\n" + config(origin, "gzip"));
                Wire client = proxy.connect("f")) {
            request(client);
            client.readHead();
            byte[] body = body(client);
            assertThat(decoded("gzip", body)).isEqualTo(text);
            assertThat(body.length < text.length() / 2).isEqualTo(found);
        }
    }

    @Test
    void response_beyondMaxzlibmem_passesAsItIs_untilAnotherEnds() {
        // At this level two compressors fit in a megabyte.
        try (ScriptedServer origin =
                        ScriptedServer.answering(
                                "HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\nhalf");
                RunningProxy proxy =
                        RunningProxy.start(
                                "global\nmaxzlibmem 1\ntune.zlib.memlevel 9\n"
                                        + config(origin, "gzip"));
                Wire first = proxy.connect("f");
                Wire second = proxy.connect("f");
                Wire third = proxy.connect("f");
                Wire fourth = proxy.connect("f")) {
            assertThat(isCompressed(first)).isTrue();
            assertThat(isCompressed(second)).isTrue();
            assertThat(isCompressed(third)).isFalse();
            first.reset();
            proxy.nextLog();
            assertThat(isCompressed(fourth)).isTrue();
        }
    }

    private static boolean isCompressed(Wire client) {
        request(client);
        return client.readHead().contains("gzip");
    }

    /** Reads all chunks including the last, leaving the trailers unread. */
    private static byte[] body(Wire client) {
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        byte[] chunk = chunk(client);
        while (chunk.length > 0) {
            whole.writeBytes(chunk);
            chunk = chunk(client);
        }
        return whole.toByteArray();
    }

    private static byte[] chunk(Wire client) {
        int size = Integer.parseInt(client.readUntil("\r\n").strip(), 16);
        byte[] content = client.readBytes(size);
        if (size > 0) {
            client.expect("\r\n");
        }
        return content;
    }

    private static String inflated(Inflater inflater) throws DataFormatException {
        byte[] room = new byte[100];
        return new String(room, 0, inflater.inflate(room), StandardCharsets.ISO_8859_1);
    }

    private static String decoded(String algorithm, byte[] body) throws IOException {
        InputStream bytes = new ByteArrayInputStream(body);
        try (InputStream plain =
                switch (algorithm) {
                    case "gzip" -> new GZIPInputStream(bytes);
                    case "deflate" -> new InflaterInputStream(bytes);
                    case "raw-deflate" -> new InflaterInputStream(bytes, new Inflater(true));
                    default -> bytes;
                }) {
            return new String(plain.readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }
}
