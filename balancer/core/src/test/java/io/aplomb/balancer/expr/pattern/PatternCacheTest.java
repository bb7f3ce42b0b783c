package io.aplomb.balancer.expr.pattern;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.expr.value.Value;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PatternCacheTest {
    @ParameterizedTest
    @CsvSource({"0, 4", "1, 3", "10000, 2"})
    void find_repeatedTexts_searchesOnlyForUncachedOnes(int size, int expected) {
        PatternCache cache = new PatternCache();
        cache.resize(size);
        List<String> asked = new ArrayList<>();

        for (String text : List.of("b", "b", "c", "b")) {
            PatternEntry found =
                    cache.find(
                            this,
                            text,
                            () -> {
                                asked.add(text);
                                return new PatternEntry(text, null, 0);
                            });
            assertThat(found).extracting(PatternEntry::pattern).isEqualTo(text);
        }

        assertThat(asked).hasSize(expected);
    }

    @Test
    void find_afterEachChange_seesIt() throws BadPatternException {
        PatternSet set = new PatternSet("file", new PatternCache());
        PatternView view = set.view(MatchMethod.SUB, false, null);
        Value text = Value.of("abc");
        assertThat(view.find(text)).isNull();
        set.add("b", null);
        assertThat(view.find(text)).isNotNull();
        set.remove("b");
        assertThat(view.find(text)).isNull();
        set.add(set.prepare(), "c", null);
        set.commit(1);
        assertThat(view.find(text)).isNotNull();
    }
}
