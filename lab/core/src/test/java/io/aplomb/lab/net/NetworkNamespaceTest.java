package io.aplomb.lab.net;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the isolation of network namespaces. */
@Timeout(120)
@SystemTest
final class NetworkNamespaceTest {

    private static final int PORT = 7;
    private static final int LIMIT_MS = 60_000;

    @BeforeEach
    void needs() {
        RequiredPrivileges.root();
        RequiredTool.path("ip");
    }

    @Test
    void machine_withoutCable_hasNoWayOut() throws Exception {
        try (NetworkNamespace alone = NetworkNamespace.start("alone")) {
            InetAddress elsewhere = InetAddress.getByName("10.9.0.1");
            assertThatThrownBy(() -> alone.call(() -> connected(elsewhere)))
                    .hasMessageContaining("unreachable");
        }
    }

    @Test
    void ip_withInvalidArguments_reportsItsOutput() throws Exception {
        try (NetworkNamespace machine = NetworkNamespace.start("m1")) {
            assertThatThrownBy(() -> machine.ip("link set nowhere up"))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("m1: ip link set nowhere up: ")
                    .hasMessageContaining("nowhere");
        }
    }

    private static Socket connected(InetAddress address) throws IOException {
        Socket socket = new Socket();
        socket.connect(new InetSocketAddress(address, PORT), LIMIT_MS);
        return socket;
    }
}
