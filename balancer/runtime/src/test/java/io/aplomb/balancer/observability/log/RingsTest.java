package io.aplomb.balancer.observability.log;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.LogRing;
import io.aplomb.balancer.model.LogTarget.Format;
import io.aplomb.balancer.model.SendProxy;
import io.aplomb.base.Check;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.net.IpAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the contents of rings and their delivery to receivers. */
final class RingsTest {

    private final Rings rings = new Rings();

    @AfterEach
    void close() {
        rings.close();
    }

    @Test
    void append_moreThanFits_keepsTheLast() throws InterruptedException {
        rings.use(List.of(ring(6, List.of())), _ -> null);

        append("aaa", "bbb", "ccc");

        assertThat(read()).isEqualTo("bbb\nccc\n");
    }

    @Test
    void receiver_thatComesLateAndIsRestarted_getsEveryLine() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            IpAddress address = IpAddress.ofBytes(server.getInetAddress().getAddress());
            EndpointSpec endpoint = new EndpointSpec.Inet(address, server.getLocalPort());
            var receiver =
                    new LogRing.Receiver(
                            "s",
                            endpoint,
                            true,
                            null,
                            null,
                            null,
                            SendProxy.Version.NONE,
                            new SourcePosition("test", 1, 1));
            rings.use(List.of(ring(100, List.of(receiver))), _ -> null);

            append("one");
            try (Socket first = server.accept()) {
                assertThat(first.getInputStream().readNBytes(5)).isEqualTo(bytes("3 one"));
            }
            append("two", "three");
            try (Socket second = server.accept()) {
                assertThat(second.getInputStream().readNBytes(12)).isEqualTo(bytes("3 two5 three"));
            }
        }
    }

    @Test
    void receiver_withSourceAndProxyHeader_seesBoth() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            var receiver =
                    new LogRing.Receiver(
                            "s",
                            new EndpointSpec.Inet(
                                    IpAddress.parse("127.0.0.1"), server.getLocalPort()),
                            false,
                            null,
                            null,
                            new EndpointSpec.Inet(IpAddress.parse("127.0.0.5"), 0),
                            SendProxy.Version.V1,
                            new SourcePosition("test", 1, 1));
            rings.use(List.of(ring(100, List.of(receiver))), _ -> null);
            append("one");

            try (Socket link = server.accept()) {
                assertThat(link.getInetAddress().getHostAddress()).isEqualTo("127.0.0.5");
                assertThat(link.getInputStream().readNBytes(19))
                        .isEqualTo(bytes("PROXY UNKNOWN\r\none\n"));
            }
        }
    }

    @Test
    void reload_keepsWhatARingHolds() throws InterruptedException {
        rings.use(List.of(ring(100, List.of())), _ -> null);
        append("before");

        rings.use(List.of(ring(200, List.of())), _ -> null);
        append("after");

        assertThat(read()).isEqualTo("before\nafter\n");
    }

    @Test
    void backingFile_holdsTheLastLines_andThePreviousFileIsKept(@TempDir Path directory)
            throws IOException {
        Path file = Files.writeString(directory.resolve("ring"), "former");
        rings.use(
                List.of(new LogRing("r", "", Format.RAW, 99, 10, 1, 1, List.of(), file.toString())),
                _ -> null);
        append("aaa", "bbb", "ccc");
        rings.close();
        assertThat(Files.readString(file)).isEqualTo("c\n\0\nbbb\ncc");
        assertThat(Files.getPosixFilePermissions(file))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(directory.resolve("ring.bak")).hasContent("former");
    }

    private static LogRing ring(int sizeBytes, List<LogRing.Receiver> receivers) {
        return new LogRing("r", "", Format.RAW, 1_024, sizeBytes, 1_000, 1_000, receivers, null);
    }

    private void append(String... lines) {
        for (String line : lines) {
            Check.present(rings.buffer("r"), "ring").append(bytes(line));
        }
    }

    private String read() throws InterruptedException {
        return Check.present(rings.reader("r", false), "ring").read(0);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(US_ASCII);
    }
}
