package io.aplomb.balancer.protocol.fastcgi;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.http.BodyKind;
import io.aplomb.http.HttpMethod;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestEncoderTest {

    private final ByteBuf sent = Unpooled.buffer();
    private final RequestEncoder records =
            new RequestEncoder(UnpooledByteBufAllocator.DEFAULT, this::take);

    private void take(ByteBuf bytes) {
        sent.writeBytes(bytes);
        bytes.release();
    }

    private static FastCgiRequest request(BodyKind kind, long length, int valueLength) {
        ByteBuf parameters = Unpooled.buffer();
        FastCgiRecords.pair(parameters, "A", "b".repeat(valueLength));
        return new FastCgiRequest(parameters, HttpMethod.POST, true, kind, length, false);
    }

    private static ByteBuf text(String text) {
        return Unpooled.copiedBuffer(text, StandardCharsets.ISO_8859_1);
    }

    /** Describes each record by type, id and content length, or by its content if that is short. */
    private List<String> records() {
        List<String> all = new ArrayList<>();
        while (sent.isReadable()) {
            assertThat(sent.readByte()).isEqualTo((byte) 1);
            int type = sent.readByte();
            int id = sent.readUnsignedShort();
            int length = sent.readUnsignedShort();
            sent.skipBytes(2);
            String content = sent.readCharSequence(length, StandardCharsets.ISO_8859_1).toString();
            all.add(type + "/" + id + " " + (length > 40 ? "" + length : content));
        }
        return all;
    }

    @Test
    void requestWithoutBody_isCompleteAtOnce() {
        records.start(request(BodyKind.NONE, 0, 1));

        assertThat(records())
                .containsExactly(
                        "1/1 \0\1\1\0\0\0\0\0", "4/1 \1\1Ab\16\1CONTENT_LENGTH0", "4/1 ", "5/1 ");
    }

    @Test
    void parameters_longerThanARecord_continueInTheNext() {
        records.start(request(BodyKind.NONE, 0, 70_000));

        assertThat(records()).contains("4/1 65535", "4/1 4488", "4/1 ");
    }

    @Test
    void bodyInChunks_isMeasuredBeforeItIsSent() {
        records.start(request(BodyKind.CHUNKED, 0, 1));
        assertThat(records.writeBody(text("3\r\nabc\r\n2"))).isTrue();
        assertThat(records()).isEmpty();
        assertThat(records.writeBody(text("\r\nde\r\n0\r\n\r\n"))).isTrue();

        assertThat(records())
                .contains("4/1 \1\1Ab\16\1CONTENT_LENGTH5")
                .endsWith("5/1 abcde", "5/1 ");
    }

    @Test
    void bodyInChunks_thatNeverEnds_isRefused() {
        records.start(request(BodyKind.CHUNKED, 0, 1));
        String chunk = "10000\r\n" + "x".repeat(0x10000) + "\r\n";
        int taken = 0;
        while (taken < 100 && records.writeBody(text(chunk))) {
            taken++;
        }

        assertThat(taken).isEqualTo(RequestEncoder.MAX_BUFFERED_BYTES / 0x10000);
        assertThat(records()).isEmpty();
    }

    @Test
    void abort_isSentOnlyIfTheRequestWasSent() {
        records.start(request(BodyKind.CHUNKED, 0, 1));
        records.abort();
        assertThat(records()).isEmpty();
        records.start(request(BodyKind.LENGTH, 9, 1));
        records.abort();

        assertThat(records()).endsWith("2/2 ");
    }
}
