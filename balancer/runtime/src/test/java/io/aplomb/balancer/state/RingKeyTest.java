package io.aplomb.balancer.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.engine.RunningProxy;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the positions of servers on the consistent hash ring. */
class RingKeyTest {

    @Test
    void hashKey_ofTheAddress_isTheSameWhereverTheServerIsListed() {
        String config =
                """
                frontend f
                    bind 127.0.0.1:1
                backend here
                    server a 192.0.2.1:80 hash-key addr-port
                    server b 192.0.2.1:81 hash-key addr-port
                    server c 192.0.2.1:80 hash-key addr
                    server d 192.0.2.1:81 hash-key addr
                    server e 2001:db8::1:80 hash-key addr
                    server f 192.0.2.1:80
                backend there
                    server z 192.0.2.9:80
                    server b 192.0.2.1:81 hash-key addr-port
                """;
        try (RunningProxy proxy = RunningProxy.start(config)) {
            List<ServerRuntime> here = proxy.backend("here").servers();
            ServerRuntime there = proxy.backend("there").servers().getLast();
            assertThat(here.get(1).hashKey()).isEqualTo(there.hashKey());
            assertThat(here.get(2).hashKey()).isEqualTo(here.get(3).hashKey());
            assertThat(
                            List.of(
                                    here.get(0).hashKey(),
                                    here.get(1).hashKey(),
                                    here.get(2).hashKey(),
                                    here.get(4).hashKey(),
                                    here.get(5).hashKey()))
                    .doesNotHaveDuplicates();
        }
    }
}
