package io.aplomb.cluster.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PcsJsonTest {

    @Test
    void text_usesTheSeparatorsOfPython() {
        assertThat(
                        PcsJson.text(
                                Arrays.asList(
                                        1,
                                        true,
                                        List.of(),
                                        Map.of(),
                                        Collections.singletonMap("a", null))))
                .isEqualTo("[1, true, [], {}, {\"a\": null}]");
    }

    @Test
    void text_escapesNonAsciiCharactersButNotHtml() {
        assertThat(PcsJson.text("<é='😀'>\n")).isEqualTo("\"<\\u00e9='\\ud83d\\ude00'>\\n\"");
    }
}
