package io.aplomb.host.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.host.probe.DnsProbe.Reply;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.HexFormat;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests of the DNS client against scripted replies. Messages are written in hexadecimal. */
class DnsProbeTest {

    private static final HexFormat HEX = HexFormat.of();
    private static final int SOA = 6;
    private static final String QUESTION = "025f6102426300" + "0006" + "0001";
    private static final String ONE_ANSWER = "8400" + "0001000100000000" + QUESTION;
    private static final String SOA_RECORD =
            "c00c00060001000000090018" + "c00cc00c" + "fffffffe" + "00".repeat(16);

    private record Exchange(String query, Reply reply) {}

    @Test
    void query_hasOneQuestionAndAsksForRecursion() throws Exception {
        String header = "0100" + "0001000000000000";
        assertThat(exchange("_a.Bc", id -> id).query().substring(4)).isEqualTo(header + QUESTION);
        assertThat(exchange(".", id -> id).query().substring(4)).isEqualTo(header + "0000060001");
    }

    @Test
    void query_invalidName_throws() {
        Endpoint unused = Endpoint.of("127.0.0.1", 1, 1);
        for (String name : new String[] {"", "a..b", "x".repeat(64)}) {
            assertThatThrownBy(() -> DnsProbe.query(unused, name, SOA))
                    .hasMessage(name + " is not a valid name");
        }
    }

    @Test
    void reply_withSoaRecord_hasUnsignedSerial() throws Exception {
        Reply reply = exchange("_a.Bc", id -> id + ONE_ANSWER + SOA_RECORD).reply();
        assertThat(reply.matchesQuery() && reply.isResponse() && reply.authoritative()).isTrue();
        assertThat(reply.serial()).hasValue(0xffff_fffeL);
    }

    @Test
    void reply_withTruncatedRecord_hasHeaderButNoSerial() throws Exception {
        Reply reply = exchange("_a.Bc", id -> id + ONE_ANSWER + "c00c0006").reply();
        assertThat(reply.answerCount()).isOne();
        assertThat(reply.serial()).isEmpty();
    }

    @Test
    void reply_shorterThanHeader_doesNotMatch() throws Exception {
        Reply reply = exchange("a", id -> id + "84").reply();
        assertThat(reply.sizeBytes()).isEqualTo(3);
        assertThat(reply.matchesQuery()).isFalse();
    }

    @Test
    void reply_withOtherId_doesNotMatch() throws Exception {
        UnaryOperator<String> other = id -> (id.equals("0000") ? "0001" : "0000") + ONE_ANSWER;
        assertThat(exchange("a", other).reply().matchesQuery()).isFalse();
    }

    private static Exchange exchange(String name, UnaryOperator<String> replyForId)
            throws Exception {
        try (DatagramSocket server = new DatagramSocket(new InetSocketAddress("127.0.0.1", 0))) {
            server.setSoTimeout(30_000);
            Endpoint endpoint = Endpoint.of("127.0.0.1", server.getLocalPort(), 30_000);
            FutureTask<Reply> client = new FutureTask<>(() -> DnsProbe.query(endpoint, name, SOA));
            Thread.ofVirtual().start(client);
            DatagramPacket packet = new DatagramPacket(new byte[512], 512);
            server.receive(packet);
            String query = HEX.formatHex(packet.getData(), 0, packet.getLength());
            packet.setData(HEX.parseHex(replyForId.apply(query.substring(0, 4))));
            server.send(packet);
            return new Exchange(query, client.get());
        }
    }
}
