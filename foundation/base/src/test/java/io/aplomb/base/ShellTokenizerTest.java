package io.aplomb.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ShellTokenizerTest {
    @Test
    void backslashInDoubleQuotes_staysBeforeAnOrdinaryCharacter() {
        assertThat(ShellTokenizer.of("\"a\\n\\\"\\\\\" '\\n' \\n\\ b"))
                .containsExactly("a\\n\"\\", "\\n", "n b");
    }

    @Test
    void spaceOfAnotherScript_separatesNothing() {
        assertThat(ShellTokenizer.of("a\u3000b\tc")).containsExactly("a\u3000b", "c");
    }
}
