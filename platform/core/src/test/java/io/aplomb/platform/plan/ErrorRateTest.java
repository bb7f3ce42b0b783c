package io.aplomb.platform.plan;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorRateTest {
    @ParameterizedTest
    @CsvSource({
        "100, 20, 0, true",
        "4, 4, 0, false",
        "100, 30, 22, false",
        "100, 100, 100, false",
        "100000, 500, 0, false",
        "100, 5, 90, false"
    })
    void rate_isClearlyAbove_onlyBeyondChance(
            long requests, long errors, long formerErrors, boolean expected) {
        assertThat(
                        new ErrorRate(requests, errors)
                                .isClearlyAbove(new ErrorRate(requests, formerErrors)))
                .isEqualTo(expected);
    }
}
