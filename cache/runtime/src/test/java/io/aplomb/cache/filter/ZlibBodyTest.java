package io.aplomb.cache.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.routing.cache.BodySource;
import io.aplomb.balancer.routing.cache.QueuedBody;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ZlibBodyTest {
    private static final byte[] CONTENT = content();

    /** Partly compressible, and larger than several pieces of output. */
    private static byte[] content() {
        byte[] bytes = new byte[100_000];
        new Random(1).nextBytes(bytes);
        Arrays.fill(bytes, 30_000, 90_000, (byte) 'a');
        return bytes;
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 5000, 200_000})
    void gzip_piecesOfAnySize_isReadByTheJdk(int pieceBytes) throws IOException {
        byte[] compressed =
                drain(new GzipBody(source(CONTENT, pieceBytes), 1), BodySource.State.ENDED);

        assertThat(new GZIPInputStream(new ByteArrayInputStream(compressed)).readAllBytes())
                .isEqualTo(CONTENT);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5000, 200_000})
    void gunzip_headerWithOptionalFields_isSkipped(int pieceBytes) throws IOException {
        byte[] plain = compressed();
        byte[] optional = {2, 0, 'x', 0, 'n', 'a', 'm', 'e', 0};
        byte[] member =
                ByteBuffer.allocate(plain.length + optional.length)
                        .put(plain, 0, 10)
                        .put(optional)
                        .put(plain, 10, plain.length - 10)
                        .put(3, (byte) 12)
                        .array();

        assertThat(drain(new GunzipBody(source(member, pieceBytes)), BodySource.State.ENDED))
                .isEqualTo(CONTENT);
    }

    @Test
    void gunzip_damagedInput_fails() throws IOException {
        byte[] good = compressed();
        byte[] wrongChecksum = good.clone();
        wrongChecksum[good.length - 6] ^= 1;

        for (byte[] bad :
                List.of(
                        wrongChecksum,
                        Arrays.copyOf(good, good.length - 1),
                        Arrays.copyOf(good, good.length + 1),
                        CONTENT)) {
            drain(new GunzipBody(source(bad, 4096)), BodySource.State.FAILED);
        }
    }

    private static byte[] compressed() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(CONTENT);
        }
        return bytes.toByteArray();
    }

    private static BodySource source(byte[] bytes, int pieceBytes) {
        QueuedBody body = new QueuedBody(bytes.length, () -> {}, () -> {});
        for (int at = 0; at < bytes.length; at += pieceBytes) {
            body.add(Unpooled.wrappedBuffer(bytes, at, Math.min(pieceBytes, bytes.length - at)));
        }
        body.end("");
        return body;
    }

    private static byte[] drain(BodySource body, BodySource.State expected) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (body) {
            for (ByteBuf piece = body.read(() -> {}); piece != null; piece = body.read(() -> {})) {
                assertThat(piece.readableBytes()).isBetween(1, ZlibBody.PIECE_BYTES);
                out.writeBytes(ByteBufUtil.getBytes(piece));
                piece.release();
            }
            assertThat(body.state()).isEqualTo(expected);
        }
        return out.toByteArray();
    }
}
