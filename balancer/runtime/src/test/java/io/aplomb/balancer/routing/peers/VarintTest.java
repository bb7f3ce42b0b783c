package io.aplomb.balancer.routing.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The boundary values for each length come from peers-v2.0.txt. */
class VarintTest {

    @ParameterizedTest
    @CsvSource({
        "0, 00",
        "239, ef",
        "240, f000",
        "2287, ff7f",
        "2288, f08000",
        "10000, f0e203",
        "264431, ffff7f",
        "264432, f0808000",
        "600000, f0eda301",
        "33818864, f080808000",
        "-1, fff0fefefefefefefe0e"
    })
    void number_isWrittenAsHaproxyDoes(long number, String bytes) throws PeerProtocolException {
        ByteBuf buffer = Unpooled.buffer();
        Varint.write(buffer, number);
        assertThat(ByteBufUtil.hexDump(buffer)).isEqualTo(bytes);
        assertThat(Varint.read(buffer)).isEqualTo(number);
        assertThat(buffer.isReadable()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "f0", "f080", "ffffffffffffffffffffffff"})
    void number_unterminated_isAProtocolError(String bytes) {
        ByteBuf buffer = Unpooled.wrappedBuffer(ByteBufUtil.decodeHexDump(bytes));
        assertThatThrownBy(() -> Varint.read(buffer)).isInstanceOf(PeerProtocolException.class);
    }
}
