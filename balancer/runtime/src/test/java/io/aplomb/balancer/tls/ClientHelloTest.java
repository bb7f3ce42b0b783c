package io.aplomb.balancer.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Bytes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.Arrays;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Test;

class ClientHelloTest {

    /** Combined size of the record header and the handshake message header. */
    private static final int HEADER_BYTES = 9;

    @Test
    void hello_ofTheJdk_isRead() throws Exception {
        ClientHello hello = ClientHello.read(message());
        assertThat(hello.host()).isEqualTo("site.test");
        assertThat(hello.version(TlsParameters.VERSIONS)).isEqualTo("TLSv1.3");
        assertThat(hello.offer().truncatedTo(4).ciphers().length()).isEqualTo(4);
        assertThat(hello.offer().truncatedTo(4).extensions()).isEqualTo(Bytes.EMPTY);
    }

    @Test
    void hello_truncatedOrCorruptedAnywhere_throwsNothing() throws Exception {
        ByteBuf whole = message();
        for (int at = 0; at < whole.readableBytes(); at++) {
            assertThat(ClientHello.read(whole.slice(0, at)).serverName()).isNull();
            for (int value : new int[] {0, 1, 0xFF}) {
                ClientHello damaged = ClientHello.read(whole.copy().setByte(at, value));
                assertThat(damaged.version(TlsParameters.VERSIONS)).startsWith("TLSv1");
            }
        }
    }

    private static ByteBuf message() throws Exception {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine("Site.test", 443);
        engine.setUseClientMode(true);
        ByteBuffer out = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), out);
        return Unpooled.wrappedBuffer(
                Arrays.copyOfRange(out.array(), HEADER_BYTES, out.position()));
    }
}
