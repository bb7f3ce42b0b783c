package io.aplomb.host.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Tests the encoding of trap variables. */
class TrapSenderTest {

    @Test
    void date_isThatOfRfc2579() {
        OffsetDateTime time =
                OffsetDateTime.of(1992, 5, 26, 13, 30, 15, 100_000_000, ZoneOffset.ofHours(-4));

        assertThat(HexFormat.of().formatHex(TrapSender.dateAndTime(time.toZonedDateTime())))
                .isEqualTo("07c8051a0d1e0f012d0400");
    }
}
