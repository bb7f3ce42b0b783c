package io.aplomb.balancer.admin.httpclient;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectorTest {

    @Test
    void addresses_ofThePreferredFamily_comeFirst() {
        InetAddress v4 = InetAddress.ofLiteral("127.0.0.1");
        InetAddress v6 = InetAddress.ofLiteral("::1");
        assertThat(Connector.inOrder(List.of(v6, v4), true)).containsExactly(v4, v6);
        assertThat(Connector.inOrder(List.of(v4, v6), false)).containsExactly(v6, v4);
    }
}
