package io.aplomb.balancer.expr.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.base.Check;
import java.util.regex.Matcher;
import java.util.regex.PatternSyntaxException;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests PCRE expressions that Java would reject or interpret differently without translation. */
class PcreSyntaxTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '"',
            textBlock =
                    """
                    [[:^alpha:]]+;         ab12c;   12//
                    [[:ascii:]]+;          xyz;     xyz//
                    [[:<:]]x.[[:>:]];      ax1 x2;  x2//
                    \\101\\0601;           A01;     A01//
                    \\x{2e}[\\55]\\x9?;    a.-;     .-//
                    (?U)(.*)-(.+?);        a-b-c;   a-b-c/a/b-c
                    ((?U)a+)(a+);          aaa;     aaa/a/aa
                    (?P<a_b>.)(?P=a_b);    xyy;     yy/y/
                    (?'n'.)\\k{n}\\g{-1}1; yyy1;    yyy1/y/
                    (?x)a [ #]+ \\N;       a #b;    a #b//
                    (a)\\Kb(c);            abc;     bc/a/c
                    (?|(a)|(b))(c);        bc;      bc/b/c
                    """)
    void search_findsWhatPcreFinds(String regex, String text, String groups) {
        Matcher match = Check.present(Regexes.search(Regexes.compile(regex, false), text), regex);

        assertThat(IntStream.range(0, 3).mapToObj(each -> RegexGroups.text(match, each)))
                .containsExactly(groups.split("/", -1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[[:vowel:]]",
                "(a)\\K\\1",
                "\\g{-1}",
                "(?R)",
                "(a)(?(1)b)",
                "a\\",
                "[a",
                ")"
            })
    void compile_unsupportedConstruct_isRejected(String regex) {
        assertThatThrownBy(() -> Regexes.compile(regex, false))
                .isInstanceOf(PatternSyntaxException.class);
    }
}
