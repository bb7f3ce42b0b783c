package io.aplomb.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.aplomb.testkit.Ports;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SystemErrorTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    /** The texts of Temurin, Debian's JDK and Netty, with and without the address. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Connection refused",
                "Connection refused: /127.0.0.1:1",
                "Connection refused (connect failed)",
                "Connection refused (connect failed): /127.0.0.1:1",
                "finishConnect(..) failed: Connection refused: /[::1]:1",
                "connect(..) failed with error(-111): Connection refused: /run/a.sock"
            })
    void reason_omitsWhatLibrariesAdd(String message) {
        assertThat(SystemError.reason(new ConnectException(message)))
                .isEqualTo("Connection refused");
    }

    @ParameterizedTest
    @CsvSource({
        "Connection timed out (connect failed), ETIMEDOUT",
        "Connection reset, ECONNRESET",
        "Connection reset by peer, ECONNRESET",
        "No such device, ENODEV",
        "setsockopt() failed: No such device, ENODEV",
        "No such device or address, ENXIO"
    })
    void of_distinguishesSimilarTexts(String message, SystemError error) {
        assertThat(SystemError.of(new IOException(message))).hasValue(error);
    }

    @Test
    void of_exceptionWithoutDescription_usesItsType() {
        assertThat(SystemError.of(new AccessDeniedException("a"))).hasValue(SystemError.EACCES);
        assertThat(SystemError.of(new FileNotFoundException())).hasValue(SystemError.ENOENT);
        assertThat(SystemError.of(new NoRouteToHostException())).hasValue(SystemError.EHOSTUNREACH);
        assertThat(SystemError.of(new SystemCallException("a", 16))).hasValue(SystemError.EBUSY);
    }

    @Test
    void reason_ofAnotherFailure_isItsMessage() {
        assertThat(SystemError.reason(new IOException("550 Permission denied")))
                .isEqualTo("550 Permission denied");
        assertThat(SystemError.reason(new IOException())).isEqualTo("IOException");
    }

    /** These texts are in the language of the locale, if the C library has a translation. */
    @Test
    void of_failuresOfThisJdk_recognizesThem(@TempDir Path directory) throws IOException {
        try (ServerSocket first = new ServerSocket(0, 1, LOOPBACK);
                ServerSocket second = new ServerSocket();
                Socket client = new Socket()) {
            InetSocketAddress nobody = new InetSocketAddress(LOOPBACK, Ports.free());
            assertThat(SystemError.of(catchThrowable(() -> client.connect(nobody, 60_000))))
                    .hasValue(SystemError.ECONNREFUSED);
            assertThat(
                            SystemError.of(
                                    catchThrowable(
                                            () -> second.bind(first.getLocalSocketAddress()))))
                    .hasValue(SystemError.EADDRINUSE);
        }
        Path loop = Files.createSymbolicLink(directory.resolve("loop"), Path.of("loop"));
        assertThat(SystemError.of(catchThrowable(() -> Files.size(loop))))
                .hasValue(SystemError.ELOOP);
    }
}
