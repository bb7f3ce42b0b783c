package io.aplomb.balancer.expr.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.base.Check;
import io.aplomb.base.regex.RegexEngine.LimitException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.PatternSyntaxException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests both engines, also with input that takes a backtracking search minutes or more. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class CompiledRegexTest {
    /** Exponential, and beyond RE2/J because of the lookahead. */
    private static final String EXPLOSIVE = "^(a|aa)+(?=b)";

    private static CompiledRegex withoutPcre(String regex, boolean ignoreCase) {
        return new CompiledRegex(regex, ignoreCase, false, null);
    }

    private static List<CompiledRegex> withEachEngine(String regex, boolean ignoreCase) {
        return List.of(Regexes.compile(regex, ignoreCase), withoutPcre(regex, ignoreCase));
    }

    private static String groups(CompiledRegex regex, String text) throws LimitException {
        RegexMatch match = Check.present(regex.find(text), regex.pattern());
        return String.join("/", IntStream.range(0, 3).mapToObj(match::group).toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '"',
            textBlock =
                    """
                    [[:^alpha:]]+;         ab12c;   12//
                    \\101\\0601;           A01;     A01//
                    (?U)(.*)-(.+?);        a-b-c;   a-b-c/a/b-c
                    (x)?(?P<a_b>é+);       aéé;     éé//éé
                    (a)(b)(c)(d)(e)(f)(g)(h)(i)(j)(k); abcdefghijk; abcdefghijk/a/b
                    """)
    void commonSyntax_matchesInBothEngines(String regex, String text, String expected)
            throws Exception {
        for (CompiledRegex each : withEachEngine(regex, false)) {
            assertThat(groups(each, text)).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '"',
            textBlock =
                    """
                    (?P<a_b>.)(?P=a_b);    xyy;     yy/y/
                    (?x)a [ #]+ \\N;       a #b;    a #b//
                    (a)\\Kb(c);            abc;     bc/a/c
                    (?|(a)|(b))(c);        bc;      bc/b/c
                    <(?R)?>;               <<<>>;   <<>>//
                    (a)?(?(1)b|c);         xc;      c//
                    (?<=a)b++;             babb;    bb//
                    """)
    void pcreSyntax_needsTheLibrary(String regex, String text, String expected) throws Exception {
        assertThat(groups(Regexes.compile(regex, false), text)).isEqualTo(expected);
        assertThatThrownBy(() -> withoutPcre(regex, false))
                .hasMessageContaining("libpcre2-8 is not installed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[[:vowel:]]", "\\g{-1}", "a\\", "[a", ")"})
    void invalidExpression_isRejectedByBothEngines(String regex) {
        assertThatThrownBy(() -> Regexes.compile(regex, false))
                .isInstanceOf(PatternSyntaxException.class);
        assertThatThrownBy(() -> withoutPcre(regex, false))
                .isInstanceOf(PatternSyntaxException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "union.*select.*from,  UnionSelect, 1300, m,  from",
        "[a-z0-9]+\\.php,      a,           14000, p, /x.php",
        "^/.*/.*/.*\\.php$,    /a,          7000, p,  .php",
        "a.*a.*a.*a.*a.*b\\d,  a,           14000, b, 1",
        "(a+)+b\\d,            a,           14000, b, -ab1"
    })
    void craftedInput_neitherStallsNorHidesAMatch(
            String regex, String unit, int count, String almost, String completion)
            throws Exception {
        String text = unit.repeat(count) + almost;
        for (CompiledRegex each : withEachEngine(regex, true)) {
            assertThat(each.find(text)).isNull();
            assertThat(each.find(text + completion)).isNotNull();
        }
    }

    @Test
    void matchAtAnyOffset_ofALongText_isFound() throws Exception {
        CompiledRegex regex = Regexes.compile("(?<=-)x+(?!-)", false);
        for (int at = 1; at < 400; at++) {
            RegexMatch match =
                    Check.present(regex.find("-".repeat(at) + "xxx" + ".".repeat(300)), "match");
            assertThat(List.of(match.start(), match.end())).containsExactly(at, at + 3);
        }
    }

    @Test
    void repeatedSearch_advancesPastEmptyMatches() throws Exception {
        for (CompiledRegex each : withEachEngine("^a|b*", false)) {
            List<String> found = new ArrayList<>();
            for (RegexMatch match = each.find("aabb"); match != null; match = match.next()) {
                found.add(match.start() + match.group(0));
            }
            assertThat(found).containsExactly("0a", "1", "2bb", "4");
        }
    }

    @Test
    void textOnWhichTheEnginesDiffer_isNotLeftToRe2() {
        CompiledRegex regex = Regexes.compile("^(a|aa)+b|!$", false);

        assertThatThrownBy(() -> regex.find("a".repeat(200) + "!\n"))
                .isInstanceOf(LimitException.class);
    }

    @Test
    void limit_isReportedAndFailsOnlyRequestsOfNginx() {
        List<String> reported = new ArrayList<>();
        Regexes.onLimit(reported::add);
        String text = "a".repeat(200);

        assertThat(Regexes.matches(Regexes.compile(EXPLOSIVE, false), text)).isFalse();
        assertThat(Regexes.takeRequestFailure()).isFalse();

        CompiledRegex ofNginx = Regexes.failingRequests(() -> Regexes.compile(EXPLOSIVE, false));
        assertThat(Regexes.matches(ofNginx, text)).isFalse();
        assertThat(Regexes.takeRequestFailure()).isTrue();
        assertThat(Regexes.takeRequestFailure()).isFalse();
        assertThat(reported).containsExactly(EXPLOSIVE, EXPLOSIVE);
    }

    @Test
    void repeatedGroup_overAWholeHead_fitsTheStack() throws Exception {
        assertThat(Regexes.compile("^(?!x)(a|b)*$", false).find("ab".repeat(7_000))).isNotNull();
    }
}
