package io.aplomb.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class TcpTableTest {
    @Test
    void describeListener_namesTheProcess_onlyIfThereIsOne() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(TcpTable.describeListener(socket.getLocalPort()))
                    .startsWith("; process %d (".formatted(ProcessHandle.current().pid()));
        }
        assertThat(TcpTable.describeListener(0)).isEmpty();
    }
}
