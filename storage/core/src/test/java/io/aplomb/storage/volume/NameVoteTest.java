package io.aplomb.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.storage.volume.NameVote.Ballot;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NameVoteTest {
    /** A letter is a file, a dash is none, and a star marks a brick that is behind. */
    private static Ballot ballot(String host, String text) {
        return new Ballot(
                new Brick(host, host, "/brick", host.equals("arbiter")),
                Optional.of(text.substring(0, 1)).filter(file -> !file.equals("-")),
                text.endsWith("*"));
    }

    @ParameterizedTest
    @CsvSource({
        "a,  a,  a,  ''",
        "a,  a,  b*, arbiter",
        "a,  b*, a,  second",
        "a,  -*, b,  arbiter",
        "a,  b*, b,  second arbiter",
        "a,  b,  b*, first",
        "a,  b,  c,  ''",
        "a,  b,  -,  ''",
        "a*, b*, a,  ''",
        "-,  b*, a,  ''"
    })
    void losers_areCertainlyWrong(String first, String second, String arbiter, String losers) {
        List<Ballot> set =
                List.of(
                        ballot("first", first),
                        ballot("second", second),
                        ballot("arbiter", arbiter));

        assertThat(
                        String.join(
                                " ",
                                NameVote.losers(set).stream()
                                        .map(it -> it.brick().host())
                                        .toList()))
                .isEqualTo(losers);
    }
}
