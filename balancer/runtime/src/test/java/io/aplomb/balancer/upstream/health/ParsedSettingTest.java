package io.aplomb.balancer.upstream.health;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares results with HAProxy 2.6's responses to "set weight" and "set maxconn server". */
class ParsedSettingTest {

    private static final int INITIAL = 10;

    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "256, 256",
        "50%, 5",
        "0%, 0",
        "100%, 10",
        "999999%, 256",
        "+3, 3",
        "99999999999999999999%, 256"
    })
    void weight_valid_isAccepted(String text, int weight) {
        assertThat(ParsedSetting.weight(text, INITIAL, false))
                .isEqualTo(new ParsedSetting(weight, null));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "x    | Empty weight string empty or preceded by garbage",
                "%    | Empty weight string empty or preceded by garbage",
                "5x   | Trailing garbage in weight string",
                "5%x  | Trailing garbage in weight string",
                "-5%  | Relative weight must be positive.",
                "-5   | Absolute weight can only be between 0 and 256 inclusive.",
                "257  | Absolute weight can only be between 0 and 256 inclusive."
            })
    void weight_invalid_isRejected(String text, String why) {
        assertThat(ParsedSetting.weight(text, INITIAL, false).error()).startsWith(why);
    }

    @ParameterizedTest
    @CsvSource({"0%, true", "100%, true", "10, true", "0, true", "50%, false", "3, false"})
    void weight_ofAStaticAlgorithm_isZeroOrFull(String text, boolean accepted) {
        assertThat(ParsedSetting.weight(text, INITIAL, true).error() == null).isEqualTo(accepted);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "`` | Require <maxconn>.",
                "x  | maxconn string empty or preceded by garbage",
                "-1 | maxconn string empty or preceded by garbage",
                "5x | Trailing garbage in maxconn string"
            })
    void maxConn_invalid_isRejected(String text, String why) {
        assertThat(ParsedSetting.maxConn(text).error()).startsWith(why);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "30, 30"})
    void maxConn_valid_isAccepted(String text, int limit) {
        assertThat(ParsedSetting.maxConn(text)).isEqualTo(new ParsedSetting(limit, null));
    }
}
