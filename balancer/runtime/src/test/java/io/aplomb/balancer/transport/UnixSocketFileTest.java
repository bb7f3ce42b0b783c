package io.aplomb.balancer.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.aplomb.balancer.model.SocketAccess;
import io.aplomb.linux.Descriptors;
import io.aplomb.linux.UnixSockets;
import io.netty.channel.epoll.Epoll;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnixSocketFileTest {
    @Test
    void bind_withAMode_setsItBeforeClientsCanConnect(@TempDir Path directory) throws Exception {
        Epoll.ensureAvailability();
        UnixSocketFile file = new UnixSocketFile(directory.resolve("s").toString());
        int descriptor = file.bind(new SocketAccess(0600, -1, -1, null, null));
        try {
            assertThat(Files.getPosixFilePermissions(Path.of(file.boundPath())))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            assertThat(Descriptors.isListening(descriptor)).isFalse();
        } finally {
            Descriptors.close(descriptor);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void setAccess_socketReplacedByALink_leavesTheTargetAlone(
            boolean symbolic, @TempDir Path directory) throws Exception {
        Path target = directory.resolve("target");
        Descriptors.close(UnixSockets.bind(target));
        Files.setAttribute(target, "unix:mode", 0600);
        UnixSocketFile file = new UnixSocketFile(directory.resolve("s").toString());
        Path bound = Path.of(file.boundPath());
        Path _ =
                symbolic
                        ? Files.createSymbolicLink(bound, target)
                        : Files.createLink(bound, target);

        assertThatIOException()
                .isThrownBy(() -> file.setAccess(new SocketAccess(0666, -1, -1, null, null)));

        assertThat(Files.getPosixFilePermissions(target))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
}
