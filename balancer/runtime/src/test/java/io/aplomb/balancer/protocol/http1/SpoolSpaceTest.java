package io.aplomb.balancer.protocol.http1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.base.net.IpAddress;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests the bounds of temporary files on a simulated file system. */
class SpoolSpaceTest {
    private final SpoolSpace space = new SpoolSpace();
    private long spareBytes = 1_600;

    @Test
    void clients_eachTakeHalfOfTheRest_andLeaveHalfOfTheFreeSpace() throws IOException {
        assertThat(fill("192.0.2.1", Long.MAX_VALUE)).isEqualTo(400);
        assertThat(fill("192.0.2.2", Long.MAX_VALUE)).isEqualTo(200);
        for (int host = 3; host < 100; host++) {
            fill("192.0.2." + host, Long.MAX_VALUE);
        }
        assertThat(spareBytes).isBetween(800L, 801L);
    }

    @Test
    void releasedSpace_isAvailableAgain() throws IOException {
        assertThat(fill("192.0.2.1", 100)).isEqualTo(50);
        space.release(SpoolSpace.client(IpAddress.parse("192.0.2.1")), 50);
        assertThat(fill("192.0.2.1", 100)).isEqualTo(50);
    }

    @Test
    void ipv6Network_isOneClient_unlikeMappedIpv4Addresses() throws IOException {
        assertThat(fill("2001:db8::1", 80)).isEqualTo(40);
        assertThat(fill("2001:db8::2", 80)).isZero();
        assertThat(fill("::ffff:192.0.2.1", 80)).isEqualTo(20);
        assertThat(fill("::ffff:192.0.2.2", 80)).isEqualTo(10);
    }

    @Test
    void fullFileSystem_isNotAttributedToTheClient() {
        spareBytes = 0;
        assertThatThrownBy(() -> fill("192.0.2.1", 100)).isExactlyInstanceOf(IOException.class);
    }

    /** Takes single bytes until the client has its share, and returns their number. */
    private long fill(String address, long maxBytes) throws IOException {
        long beforeBytes = spareBytes;
        try {
            for (; spareBytes >= 0; spareBytes--) {
                space.take(SpoolSpace.client(IpAddress.parse(address)), 1, spareBytes, maxBytes);
            }
        } catch (SpoolSpace.ShareExceededException _) {
            return beforeBytes - spareBytes;
        }
        throw new AssertionError("the file system is full");
    }
}
