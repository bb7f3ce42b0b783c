package io.aplomb.balancer.listener;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.aplomb.testkit.FuzzInputs;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Fuzz target for PROXY protocol headers. Every build replays the committed inputs; to search for
 * new ones, set {@code JAZZER_FUZZ=1} and run this class alone.
 *
 * <p>The first input byte is the size of the pieces in which the rest arrives.
 */
class ProxyHeaderFuzzTest {
    /** Events and data that the handler after the reader receives. */
    private record Seen(List<Object> events, String payload, boolean open) {}

    @Test
    void header_committedInputs_keepTheInvariants() throws IOException {
        FuzzInputs.replay(getClass(), "header", this::header);
    }

    @FuzzTest(maxDuration = "60s")
    void header(byte[] input) {
        if (input.length < 2) {
            return;
        }
        String sent = new String(input, 1, input.length - 1, ISO_8859_1);
        Seen seen = read(sent, sent.length());
        assertThat(read(sent, 1 + (input[0] & 0xFF))).isEqualTo(seen);
        assertThat(seen.events()).hasSizeLessThan(2);
        if (seen.events().stream().anyMatch(ProxyHeader.class::isInstance)) {
            int length =
                    sent.startsWith("PROXY ")
                            ? sent.indexOf("\r\n") + 2
                            : 16 + (sent.charAt(14) << 8 | sent.charAt(15));
            assertThat(seen.payload()).isEqualTo(sent.substring(length));
        } else {
            assertThat(seen.payload()).isEmpty();
            assertThat(seen.open()).isEqualTo(seen.events().isEmpty());
        }
    }

    private static Seen read(String sent, int pieceBytes) {
        List<Object> events = new ArrayList<>();
        StringBuilder payload = new StringBuilder();
        var allocator = new UnpooledByteBufAllocator(false);
        EmbeddedChannel channel =
                new EmbeddedChannel(
                        new ProxyHeaderReader(),
                        new ChannelInboundHandlerAdapter() {
                            @Override
                            public void userEventTriggered(
                                    ChannelHandlerContext ctx, Object event) {
                                events.add(event);
                            }

                            @Override
                            public void channelRead(ChannelHandlerContext ctx, Object message) {
                                payload.append(((ByteBuf) message).toString(ISO_8859_1));
                                ReferenceCountUtil.release(message);
                            }
                        });
        byte[] bytes = sent.getBytes(ISO_8859_1);
        for (int at = 0; at < bytes.length && channel.isOpen(); at += pieceBytes) {
            channel.writeInbound(
                    allocator
                            .heapBuffer()
                            .writeBytes(bytes, at, Math.min(pieceBytes, bytes.length - at)));
        }
        Seen seen = new Seen(events, payload.toString(), channel.isOpen());
        channel.finishAndReleaseAll();
        assertThat(allocator.metric().usedHeapMemory() + allocator.metric().usedDirectMemory())
                .as("bytes not released")
                .isZero();
        return seen;
    }
}
