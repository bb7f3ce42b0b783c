package io.aplomb.databases.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.relay.Relay;
import io.aplomb.api.relay.RelayEffects;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code option pgsql-sessions secure} against peers that skip a part of the login. */
class BoundLoginTest {
    private static final String STARTUP = Message.int32(9) + Message.int32(3 << 16) + '\0';

    private final Recorder effects = new Recorder();
    private final Relay relay = new PostgresqlProtocol().open(effects, true);

    private static final class Recorder implements RelayEffects {
        final StringBuilder client = new StringBuilder();
        final StringBuilder server = new StringBuilder();
        boolean closed;

        @Override
        public void toClient(ByteBuffer bytes) {
            client.append(StandardCharsets.ISO_8859_1.decode(bytes));
        }

        @Override
        public void toServer(ByteBuffer bytes) {
            server.append(StandardCharsets.ISO_8859_1.decode(bytes));
        }

        @Override
        public void connect(long delayMs) {}

        @Override
        public void acceptTls() {}

        @Override
        public byte[] serverCertificateHash() {
            return new byte[32];
        }

        @Override
        public void close() {
            closed = true;
        }

        @Override
        public void countMoved() {}

        @Override
        public void countClosed() {}

        @Override
        public byte[] randomBytes(int count) {
            return new byte[count];
        }
    }

    @ParameterizedTest
    @CsvSource({"0,R,0", "0,R,3", "0,R,10", "0,Z,0", "1,R,0", "1,R,12", "2,R,0", "2,R,12", "2,Z,0"})
    void serverWithoutProof_isRefused_andGetsNoPassword(int validMessages, char type, int code) {
        ByteBuffer password = Message.of('p', "secret\0").bytes();
        relay.process(Message.encode(STARTUP), Message.encode(""));
        relay.serverConnected(true);
        List<String> valid =
                List.of(
                        Message.int32(Scram.START) + Scram.BOUND_MECHANISM + "\0\0",
                        Message.int32(Scram.CONTINUE) + "r=" + "A".repeat(30) + ",s=AAAA,i=2");
        for (String body : valid.subList(0, validMessages)) {
            relay.process(password, Message.of('R', body).bytes());
        }
        assertThat(effects.closed).isFalse();

        relay.process(
                password, Message.of(type, Message.int32(code) + Scram.MECHANISM + "\0\0").bytes());

        assertThat(effects.closed).isTrue();
        assertThat(effects.client).contains("cannot verify");
        assertThat(effects.server).doesNotContain("secret");
    }

    @Test
    void dataBeforeTheHandshake_isRefused() {
        relay.process(
                Message.encode(Message.int32(8) + Message.int32(Login.TLS_REQUEST) + STARTUP),
                Message.encode(""));

        assertThat(effects.client).contains("unencrypted data");
    }
}
