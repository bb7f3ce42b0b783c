package io.aplomb.balancer.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Bytes;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class RotatingTicketKeysTest {

    @Test
    void key_encryptsForAQuarter_andDecryptsForTheLifetime() throws Exception {
        TicketKeys keys = new RotatingTicketKeys(Duration.ofSeconds(100));
        Bytes first = keys.at(Instant.EPOCH).getFirst();
        assertThat(keys.at(Instant.ofEpochSecond(24))).containsExactly(first);
        assertThat(keys.at(Instant.ofEpochSecond(25))).hasSize(2).endsWith(first);
        assertThat(keys.at(Instant.ofEpochSecond(99))).endsWith(first);
        assertThat(keys.at(Instant.ofEpochSecond(100))).doesNotContain(first);
    }
}
