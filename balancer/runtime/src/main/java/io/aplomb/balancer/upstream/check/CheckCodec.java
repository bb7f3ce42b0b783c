package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.protocol.http2.SingleStream;
import io.aplomb.balancer.upstream.health.CheckStatus;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.Upgrades;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Codec that presents one check request and its response as HTTP/1.1, whatever the wire protocol.
 */
interface CheckCodec extends AutoCloseable {
    /** Returns the encoded request. */
    byte[] request(HttpHead head, byte[] body);

    /** Reads the response in HTTP/1.1 form, with the contract of {@link CheckConnection#read}. */
    int read(CheckConnection connection, byte[] into, int offset) throws IOException, CheckFailure;

    @Override
    default void close() {}

    /** HTTP/1, which needs no translation. */
    record Http1() implements CheckCodec {
        @Override
        public byte[] request(HttpHead head, byte[] body) {
            if (head.minorVersion() > 0 && !head.contains(FieldName.CONNECTION)) {
                head.add("connection", "close");
            }
            if (head.firstValue(FieldName.UPGRADE).equalsIgnoreCase("websocket")
                    && !head.contains(Upgrades.WEBSOCKET_KEY)) {
                ThreadLocalRandom random = ThreadLocalRandom.current();
                head.add("sec-websocket-key", Upgrades.keyOf(random.nextLong(), random.nextLong()));
            }
            ByteBuf out = Unpooled.buffer(head.encodedBytes() + body.length);
            head.encodeTo(out);
            return ByteBufUtil.getBytes(out.writeBytes(body));
        }

        @Override
        public int read(CheckConnection connection, byte[] into, int offset) throws IOException {
            return connection.read(into, offset);
        }
    }

    /** HTTP/2, using the first stream of a new connection. */
    record Http2(SingleStream stream) implements CheckCodec {
        @Override
        public byte[] request(HttpHead head, byte[] body) {
            stream.request(head, body);
            return stream.output();
        }

        @Override
        public int read(CheckConnection connection, byte[] into, int offset)
                throws IOException, CheckFailure {
            int count = stream.readResponse(into, offset);
            while (count == 0) {
                if (stream.isClosed()) {
                    throw new CheckFailure(CheckStatus.SOCKET_ERROR, "");
                }
                connection.send(stream.output());
                int read = connection.read(into, offset);
                if (read < 0) {
                    return read;
                }
                stream.input(Unpooled.copiedBuffer(into, offset, read));
                count = stream.readResponse(into, offset);
            }
            return count;
        }

        @Override
        public void close() {
            stream.close();
        }
    }
}
