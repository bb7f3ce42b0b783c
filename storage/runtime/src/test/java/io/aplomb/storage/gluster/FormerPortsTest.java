package io.aplomb.storage.gluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import org.junit.jupiter.api.Test;

class FormerPortsTest {
    private static Socket connect(int port) throws Exception {
        return new Socket(InetAddress.getLoopbackAddress(), port);
    }

    @Test
    void formerPort_acceptsAndResetsClients_onceTheBrickHasAnother() throws Exception {
        FormerPorts ports = new FormerPorts();
        int former = Ports.free();
        ports.observe(former);
        ports.observe(0);
        assertThatThrownBy(() -> connect(former)).isInstanceOf(ConnectException.class);

        ports.observe(former + 1);

        Polling.await(
                "the former port accepts a client",
                () -> {
                    try {
                        connect(former).close();
                        return true;
                    } catch (ConnectException _) {
                        return false;
                    }
                },
                () -> "it refuses");
        try (Socket client = connect(former)) {
            client.getOutputStream().write(1);
            assertThatThrownBy(client.getInputStream()::read).isInstanceOf(SocketException.class);
        }
    }
}
