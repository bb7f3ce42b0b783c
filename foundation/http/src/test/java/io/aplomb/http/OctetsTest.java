package io.aplomb.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OctetsTest {

    private static final byte[] NAME = "Az-Zaa-ZZ-Content-AZ".getBytes(US_ASCII);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void skipUsualName_anyByteAtAnyPlace_doesAsByteByByte(boolean lower) {
        for (int end : new int[] {1, 7, 9, 12}) {
            for (int place = 0; place < NAME.length; place++) {
                for (int value = 0; value < 256; value++) {
                    byte[] bytes = NAME.clone();
                    bytes[place] = (byte) value;
                    byte[] expected = bytes.clone();
                    int stop = 1;
                    for (; stop < end && isUsual(bytes[stop]); stop++) {
                        expected[stop] = lower ? Octets.LOWER[bytes[stop]] : bytes[stop];
                    }
                    assertThat(Octets.skipUsualName(bytes, 1, end, lower)).isEqualTo(stop);
                    assertThat(Arrays.mismatch(bytes, expected)).isNegative();
                }
            }
        }
    }

    private static boolean isUsual(byte octet) {
        return Octets.isLetter(octet) || octet == '-';
    }
}
