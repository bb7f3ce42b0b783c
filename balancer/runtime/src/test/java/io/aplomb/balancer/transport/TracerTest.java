package io.aplomb.balancer.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.engine.RunningProxy;
import io.aplomb.balancer.model.TraceFilter;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class TracerTest {

    @Test
    void input_isForwardedCompletely_inLoggedPieces() {
        List<String> lines = new ArrayList<>();
        EmbeddedChannel channel =
                new EmbeddedChannel(
                        new Tracer(new TraceFilter("T/f", false, true, true), lines::add));
        String text = "abcdefghij".repeat(10);
        for (int i = 0; i < 10; i++) {
            channel.writeInbound(Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII));
        }
        assertThat(lines).hasSizeGreaterThan(10).hasSameSizeAs(channel.inboundMessages());
        assertThat(lines.getFirst()).startsWith("[T/f] embedded: read ").contains("| 61 ");
        assertThat(
                        channel.inboundMessages().stream()
                                .map(piece -> ((ByteBuf) piece).toString(StandardCharsets.US_ASCII))
                                .collect(Collectors.joining()))
                .isEqualTo(text.repeat(10));
        channel.finishAndReleaseAll();
    }

    @Test
    void messages_splitAtRandomOnBothSides_arriveUnchanged() {
        String body =
                "transfer-encoding: chunked\r\n\r\n" + "5\r\nhello\r\n".repeat(50) + "0\r\n\r\n";
        try (ScriptedServer server = ScriptedServer.answering("HTTP/1.1 200 OK\r\n" + body);
                RunningProxy proxy =
                        RunningProxy.start(
                                "listen f\nbind 127.0.0.1:1\nfilter trace name T random-forwarding quiet\nserver s 127.0.0.1:%d\n"
                                        .formatted(server.port()));
                Wire client = proxy.connect("f")) {
            for (int i = 0; i < 20; i++) {
                client.send("POST / HTTP/1.1\r\nHost: h\r\n" + body)
                        .expect("HTTP/1.1 200 OK\r\n" + body);
            }
        }
    }
}
