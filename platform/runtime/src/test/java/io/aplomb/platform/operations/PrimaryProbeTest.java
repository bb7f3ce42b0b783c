package io.aplomb.platform.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.databases.model.Engine;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.SlowTest;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

@SlowTest
class PrimaryProbeTest {
    @Test
    void server_hasAFaultOnlyIfItHangsOrHasEnded() throws Exception {
        PrimaryProbe probe;
        try (ServerSocket server =
                new ServerSocket(Ports.free(), 1, InetAddress.getLoopbackAddress())) {
            probe =
                    new PrimaryProbe(
                            "database",
                            Engine.POSTGRESQL,
                            server.getInetAddress().getHostAddress(),
                            server.getLocalPort());
            var answered = new FutureTask<>(probe::check);
            Thread.ofVirtual().start(answered);
            server.setSoTimeout(30_000);
            try (Socket client = server.accept()) {
                client.getOutputStream().write('R');
                assertThat(answered.get()).isEmpty();
            }
            assertThat(probe.check()).isPresent();
        }
        assertThat(probe.check()).isPresent();
    }
}
