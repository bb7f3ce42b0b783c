package io.aplomb.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class SeedsTest {
    private static final Map<String, String> FULL = Map.of(SlowTest.PROPERTY, "true");

    private final List<Integer> tried = new ArrayList<>();

    private static Seeds seeds(int fullCount, Map<String, String> settings) {
        Properties properties = new Properties();
        properties.putAll(settings);
        return new Seeds(5, fullCount, properties);
    }

    private void failAtSeven(int seed) throws IOException {
        tried.add(seed);
        if (seed == 7) {
            throw new IOException("the example of SeedsTest");
        }
    }

    @Test
    void count_byDefault_isATenthAndAtLeastOne() {
        assertThat(seeds(30, Map.of()).stream()).containsExactly(5, 6, 7);
        assertThat(seeds(3, Map.of()).stream()).containsExactly(5);
    }

    @Test
    void count_inTheFullTier_isTheFullCountUnlessAFactorIsSet() {
        assertThat(seeds(30, FULL).count()).isEqualTo(30);
        assertThat(seeds(30, Map.of(SlowTest.PROPERTY, "true", "aplomb.seeds", "2.5")).count())
                .isEqualTo(75);
    }

    @Test
    void seed_thatIsSet_runsAlone() {
        assertThat(seeds(30, Map.of("aplomb.seed", "99", "aplomb.seeds", "2")).stream())
                .containsExactly(99);
    }

    @Test
    void sample_isEvenlySpaced_andAtMostEveryIndex() {
        assertThat(Seeds.sample(30, 3)).containsExactly(5, 15, 25);
        assertThat(Seeds.sample(3, 30)).containsExactly(0, 1, 2);
        assertThat(Seeds.sample(0, 1)).isEmpty();
    }

    @Test
    void forEach_exception_namesTheSeedAndTheOption() {
        assertThatThrownBy(() -> seeds(30, FULL).forEach(this::failAtSeven))
                .hasMessageContainingAll("-Daplomb.seed=7", "the example of SeedsTest")
                .hasCauseInstanceOf(IOException.class);
        assertThat(tried).containsExactly(5, 6, 7);
    }

    @Test
    void forEach_interrupt_endsAfterThatSeed() {
        assertThatThrownBy(() -> seeds(30, FULL).forEach(_ -> Thread.currentThread().interrupt()))
                .hasMessage("seed 5 (repeat with -Daplomb.seed=5): interrupted");
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void assertFinds_recordedSeedFindsTheFault_triesNoOther() {
        Seeds.assertFinds(7, 100, "the example of SeedsTest", this::failAtSeven);

        assertThat(tried).containsExactly(7);
    }

    @Test
    void assertFinds_recordedSeedMisses_searches() {
        Seeds.assertFinds(50, 100, "the example of SeedsTest", this::failAtSeven);

        assertThat(tried).containsExactly(50, 0, 1, 2, 3, 4, 5, 6, 7);
    }

    @Test
    void assertFinds_onlyAnotherFailure_fails() {
        assertThatThrownBy(() -> Seeds.assertFinds(7, 10, "lost write", this::failAtSeven))
                .hasMessage("no seed below 10 finds 'lost write'")
                .hasRootCauseMessage("the example of SeedsTest");
    }
}
