package io.aplomb.base.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TerminalFilterTest {
    /** Writes a text byte by byte, so that each sequence is divided. */
    private static String screen(String text) throws IOException {
        ByteArrayOutputStream passed = new ByteArrayOutputStream();
        try (TerminalFilter filter = new TerminalFilter(passed, TerminalFilter.Mode.SCREEN)) {
            for (byte next : text.getBytes(UTF_8)) {
                filter.write(next);
            }
        }
        return passed.toString(UTF_8);
    }

    @Test
    void ordinaryText_isUnchanged() throws IOException {
        String text = "a\tb\r\n« déjà »\u00a0£ Û 日本語 😀\n";
        assertThat(TerminalFilter.text(text)).isEqualTo(text);
        assertThat(screen(text)).isEqualTo(text);
    }

    @Test
    void text_losesColorsAndTitles_andShowsOtherSequences() {
        assertThat(TerminalFilter.text("\033[1;31mred\033[0m\033]0;title\007")).isEqualTo("red");
        assertThat(TerminalFilter.text("bad\rgood\b\033[2J\u009b2J\033"))
                .isEqualTo("bad good??[2J?2J?");
    }

    @Test
    void screen_keepsWhatAnEditorNeeds() throws IOException {
        String text = "\033[?1049h\033[H\033[2J\033[38;5;9mx\033(B\033[m\r\b\033[6n\033[?12;25h";
        assertThat(screen(text)).isEqualTo(text);
    }

    @Test
    void screen_leavesOutTheOtherSequencesOfTerminfo() throws IOException {
        assertThat(screen("a\033[m\017\033[34h\033[22;0;0t\033[?1034hb")).isEqualTo("a\033[mb");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\033]52;c;cm0gLXJmIC8K\007", // sets the clipboard
                "\033]0;id\033\\\033[21t", // types the title
                "\033P$qm\033\\", // types a setting
                "\033[c",
                "\033[5i", // prints
                "\033[?1003h", // types each move of the mouse
                "\033_Gf=100\033\\",
                "\005",
                "\u009d52;c;?\u009c",
                "\033\033]0;\007]52;c;?\007"
            })
    void screen_neutralizesRepliesAndTheClipboard(String sequence) throws IOException {
        assertThat(screen(sequence)).doesNotContainPattern("[\\p{Cc}&&[^\\a]]");
    }

    @Test
    void endlessSequence_doesNotHideTheRest() {
        String rest = "x".repeat(1_000);
        assertThat(TerminalFilter.text("\033]0;" + rest)).isEqualTo("?]0;" + rest);
    }

    @Test
    void randomText_keepsNoControlCharacter() {
        String alphabet = "\033\033[]0;m\007\\\r\n\u009b\u00a0(\177a";
        Random random = new Random(1);
        for (int round = 0; round < Seeds.rounds(10_000); round++) {
            StringBuilder text = new StringBuilder();
            random.ints(12, 0, alphabet.length()).forEach(at -> text.append(alphabet.charAt(at)));
            assertThat(TerminalFilter.text(text.toString()).replace("\r\n", "\n"))
                    .doesNotContainPattern("[\\p{Cc}&&[^\\n]]");
        }
    }
}
