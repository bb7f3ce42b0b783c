package io.aplomb.balancer.protocol.http2;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.http.HeadLimits;
import io.aplomb.http.HttpHead;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the encoder against Netty's decoder. */
class FieldEncoderTest {
    private final FieldEncoder encoder = new FieldEncoder();
    private final DefaultHttp2HeadersDecoder decoder =
            new DefaultHttp2HeadersDecoder(false, 1 << 20);

    private Http2Headers roundTrip(String name, String value) throws Http2Exception {
        HttpHead head = new HttpHead(new HeadLimits(1 << 20, 0, 10));
        head.startResponse(1, 200, "OK");
        head.add(name, value);
        encoder.response(head);
        return decoder.decodeHeaders(
                1, Unpooled.wrappedBuffer(encoder.array(), 0, encoder.length()));
    }

    @Test
    void names_ofTheStaticTable_areSentAsTheirIndex() throws Exception {
        for (int index = 15; index <= 61; index++) {
            ByteBuf indexed = Unpooled.wrappedBuffer(new byte[] {(byte) (0x80 | index)});
            String name = decoder.decodeHeaders(1, indexed).iterator().next().getKey().toString();
            assertThat(roundTrip(name.toUpperCase(Locale.ROOT), "v").contains(name, "v"))
                    .as(name)
                    .isEqualTo(!name.equals("transfer-encoding"));
            assertThat(encoder.length()).isLessThanOrEqualTo(5);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 126, 127, 128, 254, 255, 16_510, 16_511})
    void value_atLengthBoundaries_roundTrips(int length) throws Exception {
        String value = "\u00c4".repeat(length);
        assertThat(roundTrip("X-Own", value).get("x-own")).hasToString(value);
    }

    @Test
    void table_madeSmallerByThePeer_isConfirmedOnce() throws Exception {
        decoder.maxHeaderTableSize(0);
        encoder.tableSizeChanged();
        assertThat(roundTrip("a", "b").status()).hasToString("200");
        int first = encoder.length();
        roundTrip("a", "b");
        assertThat(encoder.length()).isEqualTo(first - 1);
    }
}
