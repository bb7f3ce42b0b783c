package io.aplomb.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CountersTest {
    private static Counters.Counter counter(String name, long last, long step, long limit) {
        return new Counters.Counter(
                "shop",
                name,
                BigInteger.valueOf(last),
                BigInteger.valueOf(step),
                BigInteger.valueOf(limit));
    }

    private static Counters of(Counters.Counter... all) {
        return new Counters(List.of(all));
    }

    @Test
    void advancedTo_movesOnlyThoseThatAreBehind_inTheirOwnDirection() {
        Counters restored =
                of(
                        counter("users", 1, 1, 999),
                        counter("ahead", 9, 1, 999),
                        counter("down", -2, -1, -999),
                        counter("dropped", 1, 1, 999));
        Counters issued =
                of(
                        counter("users", 41, 1, 999),
                        counter("ahead", 5, 1, 999),
                        counter("down", -7, -1, -999),
                        counter("later", 3, 1, 999));

        assertThat(restored.advancedTo(issued))
                .containsExactly(counter("users", 41, 1, 999), counter("down", -7, -1, -999));
    }

    @Test
    void advancedTo_stopsAtTheLimitOfTheRestoredColumn() {
        assertThat(of(counter("users", 1, 1, 127)).advancedTo(of(counter("users", 500, 1, 32_767))))
                .containsExactly(counter("users", 127, 1, 127));
    }

    @Test
    void resetIn_findsTheDroppedAndTheTruncated_butNotOneThatARecoveryHasAdvanced() {
        Counters restored =
                of(
                        counter("dropped", 40, 1, 999),
                        counter("truncated", 40, 1, 999),
                        counter("recovered", 66, 1, 999));

        assertThat(
                        restored.resetIn(
                                of(
                                        counter("truncated", 0, 1, 999),
                                        counter("recovered", 41, 1, 999)),
                                32))
                .isEqualTo(of(counter("dropped", 40, 1, 999), counter("truncated", 40, 1, 999)));
    }

    @Test
    void margin_followsTheValueAndTheStep_andLeavesASmallColumnItsRoom() {
        long most = Integer.MAX_VALUE;

        assertThat(
                        of(
                                        counter("a", 41, 1, most),
                                        counter("b", 9_000_000, 1, most),
                                        counter("c", -5, -5, -most),
                                        counter("d", 27, 1, 127))
                                .withMargin())
                .isEqualTo(
                        of(
                                counter("a", 10_041, 1, most),
                                counter("b", 9_090_000, 1, most),
                                counter("c", -50_005, -5, -most),
                                counter("d", 37, 1, 127)));
    }
}
