package io.aplomb.base;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InvisibleCharactersTest {
    @Test
    void noBreakSpace_isNamedInTextAndInBytes() {
        String expected = "the invisible character U+00A0 (NO-BREAK SPACE) in column 3";

        assertThat(InvisibleCharacters.firstIn("àb\u00a0c")).contains(expected);
        assertThat(InvisibleCharacters.firstIn(bytes("àb\u00a0c"))).contains(expected);
    }

    /** The second byte of the first letter is that of a no-break space in Latin-1. */
    @Test
    void lettersTabsAndTheEndOfALine_areNotReported() {
        assertThat(InvisibleCharacters.firstIn(bytes("à\t€ b\r"))).isEmpty();
    }

    private static String bytes(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }
}
