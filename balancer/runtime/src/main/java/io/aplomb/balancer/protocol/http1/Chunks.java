package io.aplomb.balancer.protocol.http1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** The chunked transfer coding (RFC 9112 section 7.1), for bodies that are framed locally. */
final class Chunks {
    private Chunks() {}

    /** Writes a non-empty piece as one chunk. */
    static void write(ByteBuf piece, Consumer<ByteBuf> output) {
        output.accept(text(Integer.toHexString(piece.readableBytes()) + "\r\n"));
        output.accept(piece);
        output.accept(text("\r\n"));
    }

    /** Returns the last chunk with the given trailer lines, each ending in CRLF. */
    static ByteBuf last(String trailers) {
        return text("0\r\n" + trailers + "\r\n");
    }

    private static ByteBuf text(String text) {
        return Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.ISO_8859_1));
    }
}
