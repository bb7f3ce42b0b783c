package io.aplomb.platform.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.platform.entry.EntryWatch.Outcome;
import io.aplomb.testkit.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class EntryProbeTest {
    @Test
    void attempt_distinguishesAClosedPortFromABalancerThatDoesNotAnswer() throws IOException {
        assertThat(EntryProbe.attempt("127.0.0.1", Ports.free(), true))
                .isEqualTo(Outcome.UNREACHABLE);
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"))) {
            assertThat(EntryProbe.attempt("127.0.0.1", silent.getLocalPort(), true))
                    .isEqualTo(Outcome.INCONCLUSIVE);
        }
    }
}
