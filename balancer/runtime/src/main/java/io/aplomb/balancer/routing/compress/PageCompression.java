package io.aplomb.balancer.routing.compress;

import io.aplomb.balancer.listener.SessionContext;
import io.aplomb.balancer.routing.reply.PreparedReply;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.http.FieldName;
import io.aplomb.http.Framing;
import io.aplomb.http.HttpHead;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;

/**
 * Compresses the statistics page and the metrics export under the same conditions as a server
 * response.
 */
public final class PageCompression {

    private PageCompression() {}

    /**
     * Returns the compressed page, or the original if compression does not apply. The page's head
     * must be the stream's response head.
     */
    public static PreparedReply of(PreparedReply page, SessionContext session, Stream stream) {
        HttpHead head = stream.responseHead();
        ResponseCompression compression =
                ResponseCompression.ofRequest(session, stream, stream.requestBuffer());
        if (head == null
                || compression == null
                || !head.contains(FieldName.CONTENT_LENGTH)
                || (page.status() != 200 && stream.nginx() == null)) {
            return page;
        }
        int length = Integer.parseInt(head.firstValue(FieldName.CONTENT_LENGTH));
        Framing.declare(head, length);
        compression.decide(head, Framing.ofResponse(head, stream.clientMethod()));
        try {
            if (!compression.begin(head)) {
                return page;
            }
            compression.compress(
                    Unpooled.wrappedBuffer(page.bytes(), page.bytes().length - length, length),
                    length);
            if (!compression.isChunked()) {
                head.set(FieldName.CONNECTION, "close");
                head.remove(FieldName.KEEP_ALIVE);
            }
            ByteBuf out = Unpooled.buffer();
            head.encodeTo(out);
            ByteBuf chunks = compression.finish("");
            out.writeBytes(chunks);
            chunks.release();
            return new PreparedReply(
                    ByteBufUtil.getBytes(out),
                    page.status(),
                    page.close() || !compression.isChunked());
        } finally {
            compression.close();
        }
    }
}
