package io.aplomb.balancer.expr;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.expr.value.Regexes;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests searches that would take hours without the match limit and anchoring. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RegexLimitsTest {

    private static boolean finds(String regex, String text) {
        return Regexes.search(Regexes.compile(regex, false), text) != null;
    }

    @Test
    void excessiveBacktracking_isNoMatch() {
        assertThat(finds("a.*a.*a.*a.*a.*b", "a".repeat(1000))).isFalse();
    }

    @Test
    void padding_doesNotHideAMatch() {
        assertThat(finds("\\w+\\.php", "a".repeat(4000) + "/x.php")).isTrue();
    }

    @Test
    void leadingWildcard_isTriedOnce() {
        assertThat(finds(".*\\.php", "a".repeat(2_000_000))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ".*",
                ".*a",
                "(.*)b$",
                ".*ab|b",
                "(.*)a\\1$",
                ".*?",
                "(.*){0}a",
                ".*(?=b)",
                "(.*)a(.*)"
            })
    void leadingWildcard_matchesWhatItWouldIfTriedEverywhere(String regex) {
        Pattern plain = Pattern.compile(regex, Pattern.UNIX_LINES);
        Pattern ours = Regexes.compile(regex, false);
        Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(i % 9, 0, 3).forEach(each -> text.append("ab\n".charAt(each)));
            assertThat(ours.matcher(text).replaceAll("<$0>"))
                    .isEqualTo(plain.matcher(text).replaceAll("<$0>"));
        }
    }
}
