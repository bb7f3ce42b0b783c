package io.aplomb.balancer.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.model.SocketAccess;
import io.aplomb.linux.Descriptors;
import io.netty.channel.epoll.Epoll;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
}
