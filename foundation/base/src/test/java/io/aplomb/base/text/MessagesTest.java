package io.aplomb.base.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Locale;
import java.util.MissingResourceException;
import java.util.ResourceBundle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("changes the default locale")
class MessagesTest {
    private static Messages messages(boolean french) {
        return Messages.of(MessagesTest.class, french);
    }

    @Test
    void format_usesTheTextAndTheNumberFormatOfTheLanguage() {
        assertThat(messages(false).format("duration", "stop", 1.5)).isEqualTo("stop took 1.5 s");
        assertThat(messages(true).format("duration", "stop", 1.5)).isEqualTo("stop a duré 1,5 s");
    }

    @Test
    void english_withFrenchDefaultLocale_staysEnglish() {
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.FRANCE);
        try {
            ResourceBundle.clearCache();
            assertThat(messages(false).format("duration", "stop", 1.5))
                    .isEqualTo("stop took 1.5 s");
        } finally {
            Locale.setDefault(before);
        }
    }

    @Test
    void unknownKey_failsUnlessOptional() {
        assertThatThrownBy(() -> messages(true).get("absent"))
                .isInstanceOf(MissingResourceException.class);
        assertThat(messages(true).find("absent")).isEmpty();
        assertThat(messages(true).find("node")).contains("nœud");
    }

    @Test
    void all_returnsUnformattedMessages() {
        assertThat(messages(false).all()).hasSize(2).containsEntry("duration", "%s took %.1f s");
    }
}
