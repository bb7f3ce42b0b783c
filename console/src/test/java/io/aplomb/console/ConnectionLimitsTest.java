package io.aplomb.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.console.access.Role;
import io.aplomb.console.demo.FakePlatform;
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.Wire;
import java.io.ObjectInputFilter;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that clients without a token cannot keep others out, and how the server starts. */
final class ConnectionLimitsTest {
    private static final int MORE_THAN_THE_LIMIT = 530;

    @TempDir private Path directory;
    private RunningConsole console;
    private final List<Socket> strangers = new ArrayList<>();

    @BeforeEach
    void start() throws Exception {
        console = RunningConsole.start(directory);
    }

    @AfterEach
    void end() throws Exception {
        for (Socket each : strangers) {
            each.close();
        }
        console.close();
    }

    /** The strangers have the administrator's own address, as every local user does. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "POST /api/v1/session HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\n"
            })
    void stalledConnections_displaceEachOtherAndNotTheAdministrator(String sent) throws Exception {
        try (Wire before = ScriptedClient.connect(console.port())) {
            assertThat(askAsAdministrator(before)).startsWith("HTTP/1.1 200 ");

            for (int i = 0; i < MORE_THAN_THE_LIMIT; i++) {
                Socket stranger = new Socket(InetAddress.getLoopbackAddress(), console.port());
                strangers.add(stranger);
                stranger.getOutputStream()
                        .write(sent.getBytes(java.nio.charset.StandardCharsets.US_ASCII));
            }

            try (Wire after = ScriptedClient.connect(console.port())) {
                assertThat(askAsAdministrator(after)).startsWith("HTTP/1.1 200 ");
            }
            assertThat(askAsAdministrator(before)).startsWith("HTTP/1.1 200 ");
        }
        assertThat(isClosed(strangers.getFirst())).isTrue();
    }

    private String askAsAdministrator(Wire wire) {
        return wire.send(
                        "GET /api/v1/session HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\n\r\n"
                                .formatted(console.token(Role.ADMIN)))
                .readMessage();
    }

    /** Waits for less than the idle timeout, which would close the connection anyway. */
    private static boolean isClosed(Socket socket) throws Exception {
        socket.setSoTimeout(30_000);
        try {
            return socket.getInputStream().read() < 0;
        } catch (java.net.SocketException reset) {
            return true;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2_000, 14_000})
    void pathWithThousandsOfSegments_isRefused(int segments) {
        try (Wire wire = ScriptedClient.connect(console.port())) {
            wire.send("GET " + "/a".repeat(segments) + ".js HTTP/1.1\r\nHost: localhost\r\n\r\n");

            assertThat(wire.readHead()).matches("(?s)HTTP/1.1 4(00|04|14) .*");
        }
    }

    @Test
    void chunkedBody_isRefusedUnread() {
        try (Wire wire = ScriptedClient.connect(console.port())) {
            wire.send(
                    "POST /api/v1/session HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n");

            assertThat(wire.readToEnd()).startsWith("HTTP/1.1 411 ");
        }
    }

    @Test
    void head_hasTheLengthButNoBody() {
        try (Wire wire = ScriptedClient.connect(console.port())) {
            wire.send("HEAD / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");

            assertThat(wire.readToEnd())
                    .containsPattern("Content-Length: [1-9]")
                    .endsWith("\r\n\r\n");
        }
    }

    @Test
    void portInUse_isReported() {
        var taken = new InetSocketAddress(InetAddress.getLoopbackAddress(), console.port());
        var settings = new ConsoleSettings(taken, Optional.empty(), directory, List.of());

        assertThatThrownBy(
                        () -> Console.start(settings, new FakePlatform(System::currentTimeMillis)))
                .isInstanceOf(BindException.class);
    }

    /** The console shares its process with Ratis, which serializes exceptions. */
    @Test
    void start_installsNoSerializationFilter() {
        assertThat(ObjectInputFilter.Config.getSerialFilter()).isNull();
    }
}
