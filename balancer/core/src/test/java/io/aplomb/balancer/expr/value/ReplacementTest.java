package io.aplomb.balancer.expr.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Check;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReplacementTest {

    @ParameterizedTest
    @CsvSource({
        "plain, plain",
        "\\2-\\1, ef-ab",
        "[\\0], [abcdef]",
        "\\9\\3x, x",
        "\\x41\\\\, A\\",
        "end\\, end\\",
        "\\xzz, xzz",
    })
    void expand_references_areTheGroups(String template, String expected) {
        RegexMatch matcher =
                Check.present(
                        Regexes.search(Regexes.compile("(ab)cd(ef)(gh)?", false), "abcdef"),
                        "match");

        assertThat(Replacement.expand(matcher, template)).isEqualTo(expected);
    }
}
