package io.aplomb.cluster.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CommandEnvelopeTest {
    @Test
    void envelope_roundTrips() {
        Random random = new Random(1);
        for (int length : new int[] {0, 1, 4095, 4096, 100_000}) {
            byte[] randomBytes = new byte[length];
            random.nextBytes(randomBytes);
            for (byte[] command : new byte[][] {randomBytes, new byte[length]}) {
                CommandEnvelope envelope = new CommandEnvelope(-1, Long.MAX_VALUE, 3, command);
                assertThat(CommandEnvelope.decode(ByteBuffer.wrap(envelope.encode())))
                        .isEqualTo(envelope);
            }
        }
    }

    @Test
    void envelopeAndSnapshot_keepTheBytesOfVersion1() {
        HexFormat hex = HexFormat.of();
        CommandEnvelope envelope = new CommandEnvelope(7, 2, 1, new byte[] {9});
        Snapshot snapshot = new Snapshot(new byte[] {1}, new byte[] {2});

        assertThat(hex.formatHex(envelope.encode())).isEqualTo("080e1002180122030a0109");
        assertThat(hex.formatHex(snapshot.encode()))
                .isEqualTo("41504c32601d9c480a030a010112030a0102");
    }

    @Test
    void largeCommand_isDeflated() {
        assertThat(new CommandEnvelope(1, 2, 3, new byte[3_000_000]).encode())
                .hasSizeLessThan(20_000);
    }

    @Test
    void snapshot_damagedAnywhere_isRefused() throws IOException {
        byte[] good = new Snapshot(new byte[] {1, 2, 3}, new byte[1000]).encode();
        assertThat(Snapshot.decode(good))
                .isEqualTo(new Snapshot(new byte[] {1, 2, 3}, new byte[1000]));
        for (int i = 0; i < good.length; i++) {
            byte[] bad = good.clone();
            bad[i] ^= 0x20;
            int at = i;
            assertThatThrownBy(() -> Snapshot.decode(bad))
                    .as("byte %d", at)
                    .isInstanceOf(IOException.class);
            assertThatThrownBy(() -> Snapshot.decode(Arrays.copyOf(good, at)))
                    .isInstanceOf(IOException.class);
        }
    }
}
