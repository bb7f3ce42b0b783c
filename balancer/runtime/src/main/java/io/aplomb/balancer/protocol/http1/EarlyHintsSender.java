package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HtxSizes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;

/** Sender of the 103 Early Hints responses that request rules produce (RFC 8297). */
final class EarlyHintsSender {

    private EarlyHintsSender() {}

    /**
     * Sends pending hints immediately, since they are useful only before the response. HTTP/1.0
     * clients get none.
     */
    static void send(Exchange exchange, Stream stream) {
        String hints = stream.ruleState().earlyHints().take();
        HttpHead request = stream.requestHead();
        if (hints != null && request != null && request.minorVersion() > 0) {
            ByteBuf out = Unpooled.wrappedBuffer(hints.getBytes(StandardCharsets.ISO_8859_1));
            stream.metrics().count(HtxSizes.ofResponseHeads(hints));
            exchange.writeToClient(out);
            exchange.client().flush();
        }
    }
}
