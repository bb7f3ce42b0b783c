package io.aplomb.vip.vrrp.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.vip.vrrp.wire.AdvertResult.Accepted;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that adverts match keepalived's byte for byte. */
class KeepalivedAdvertTest {

    @ParameterizedTest
    @EnumSource
    void reader_ofWhatKeepalivedSent_findsItsConfiguration(CapturedAdvert captured) {
        AdvertResult result = AdvertReader.read(captured.datagram(), captured.policy());

        assertThat(result).isEqualTo(new Accepted(captured.advert, captured.style, Set.of()));
    }

    @ParameterizedTest
    @EnumSource
    void writer_ofTheSameConfiguration_makesTheSameBytes(CapturedAdvert captured) {
        Datagram datagram = captured.datagram();

        byte[] bytes =
                AdvertWriter.write(
                        captured.advert, datagram.source(), datagram.destination(), captured.style);

        assertThat(bytes).isEqualTo(datagram.payload());
    }

    @Test
    void virtualMac_isTheOneKeepalivedSendsFrom() {
        CapturedAdvert captured = CapturedAdvert.V3_IPV4_VIRTUAL_MAC;

        assertThat(Vrrp.virtualMac(false, captured.advert.vrid())).isEqualTo(captured.sourceMac());
    }

    @Test
    void password_ofNineCharacters_isCutToEight() {
        assertThat(Authentication.password(CapturedAdvert.ascii("secret123")))
                .isEqualTo(Authentication.password(CapturedAdvert.ascii("secret12")));
    }
}
