package io.aplomb.balancer.observability.log;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.engine.RunningProxy;
import io.aplomb.balancer.model.LogForward;
import io.aplomb.balancer.transport.BindFailure;
import io.aplomb.testkit.Ports;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests receiving syslog over UDP and forwarding it. */
final class LogIntakeTest {

    @Test
    void datagram_isForwarded_alsoAfterAReload() throws IOException, BindFailure {
        InetAddress here = InetAddress.getLoopbackAddress();
        try (DatagramSocket sender = new DatagramSocket(0, here);
                DatagramSocket receiver = new DatagramSocket(0, here);
                LogDispatcher logs =
                        new LogDispatcher(new LogIdentity(null, "aplomb", 1, ZoneOffset.UTC));
                LogIntake intake = new LogIntake(logs, () -> 0)) {
            int port = Ports.free();
            for (String format : List.of("raw", "short")) {
                List<LogForward> sections = sections(port, receiver.getLocalPort(), format);
                intake.prepare(sections);
                intake.use(sections);
                byte[] message = "<13>hello\n".getBytes(US_ASCII);
                sender.send(new DatagramPacket(message, message.length, here, port));

                DatagramPacket got = new DatagramPacket(new byte[100], 100);
                receiver.receive(got);
                assertThat(new String(got.getData(), 0, got.getLength(), US_ASCII))
                        .isEqualTo(format.equals("raw") ? "hello\n" : "<5>hello\n");
            }
        }
    }

    private static List<LogForward> sections(int from, int to, String format) {
        String text =
                """
                log-forward f
                    dgram-bind udp@127.0.0.1:%d
                    log 127.0.0.1:%d format %s daemon
                """;
        return RunningProxy.load(text.formatted(from, to, format)).logs().forwards();
    }
}
