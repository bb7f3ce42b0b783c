package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HtxSizes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;

/** Sends the 103 responses that request rules have made (RFC 8297). */
final class EarlyAnswers {

    private EarlyAnswers() {}

    /** At once, as they are of use only before the response; a client of HTTP/1.0 knows none. */
    static void send(Exchange exchange, Stream stream) {
        String hints = stream.ruleState().earlyHints().take();
        HttpHead request = stream.requestHead();
        if (hints != null && request != null && request.minorVersion() > 0) {
            ByteBuf out = Unpooled.wrappedBuffer(hints.getBytes(StandardCharsets.ISO_8859_1));
            stream.figures().count(HtxSizes.ofResponseHeads(hints));
            exchange.writeToClient(out);
            exchange.client().flush();
        }
    }
}
