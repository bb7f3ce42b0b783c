package io.aplomb.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BytesTest {

    private static final byte[] NAME = "Az-Zaa-ZZ-Content-AZ".getBytes(US_ASCII);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void skipLettersAndHyphens_anyByteAtAnyIndex_matchesBytewiseScan(boolean lower) {
        for (int end : new int[] {1, 7, 9, 12}) {
            for (int index = 0; index < NAME.length; index++) {
                for (int value = 0; value < 256; value++) {
                    byte[] bytes = NAME.clone();
                    bytes[index] = (byte) value;
                    byte[] expected = bytes.clone();
                    int stop = 1;
                    for (; stop < end && isLetterOrHyphen(bytes[stop]); stop++) {
                        expected[stop] = lower ? HttpChars.LOWER[bytes[stop]] : bytes[stop];
                    }
                    assertThat(HttpChars.skipLettersAndHyphens(bytes, 1, end, lower))
                            .isEqualTo(stop);
                    assertThat(Arrays.mismatch(bytes, expected)).isNegative();
                }
            }
        }
    }

    private static boolean isLetterOrHyphen(byte b) {
        return HttpChars.isLetter(b) || b == '-';
    }
}
