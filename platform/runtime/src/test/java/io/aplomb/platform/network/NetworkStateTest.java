package io.aplomb.platform.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.aplomb.base.net.InternalPort;
import io.aplomb.platform.compile.NetworkPolicy;
import io.aplomb.platform.plan.NetworkPolicyCodec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NetworkStateTest {
    private static final NetworkPolicy POLICY =
            new NetworkPolicy(
                    true,
                    NetworkPolicy.Encryption.ON,
                    Set.of("a"),
                    Set.of("b"),
                    Map.of("n1", List.of(new InternalPort("tcp", 1, 2, List.of("c")))),
                    Set.of("n2"));

    @Test
    void policy_isReadAsProtobuf() {
        assertThat(NetworkState.decodePolicy(NetworkPolicyCodec.encode(POLICY))).isEqualTo(POLICY);
    }

    @Test
    void policyOfClusterVersion3_isReadAsJson() {
        String stored =
                """
                {"firewall": true, "encryption": "ON", "machines": ["a"], "trusted": ["b"],
                 "ports": {"n1": [{"protocol": "tcp", "first": 1, "last": 2, "senders": ["c"]}]},
                 "fileServers": ["n2"]}
                """;

        assertThat(NetworkState.decodePolicy(ByteString.copyFromUtf8(stored))).isEqualTo(POLICY);
    }
}
