package io.aplomb.host.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MessageLanguageTest {
    private static final Map<String, String> FRENCH = Map.of("LANG", "fr_FR.UTF-8");

    @Test
    void option_overridesTheEnvironment() {
        assertThat(MessageLanguage.isFrench(Optional.of("en"), FRENCH)).isFalse();
        assertThat(MessageLanguage.isFrench(Optional.of("FR"), Map.of())).isTrue();
    }

    @Test
    void environment_firstVariableThatIsSet_decides() {
        assertThat(MessageLanguage.isFrench(Optional.empty(), FRENCH)).isTrue();
        assertThat(MessageLanguage.isFrench(Optional.empty(), Map.of())).isFalse();
        assertThat(
                        MessageLanguage.isFrench(
                                Optional.empty(), Map.of("LANG", "fr_FR", "LC_MESSAGES", "C")))
                .isFalse();
    }

    @Test
    void otherLanguages_areRefusedByName() {
        assertThat(MessageLanguage.problem("de")).contains("--lang takes en or fr, not 'de'");
        assertThat(MessageLanguage.problem("fr_FR.UTF-8")).isEmpty();
        assertThat(MessageLanguage.problem("en")).isEmpty();
    }
}
