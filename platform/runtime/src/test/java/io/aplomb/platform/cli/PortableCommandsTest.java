package io.aplomb.platform.cli;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortableCommandsTest {
    @ParameterizedTest
    @ValueSource(strings = {"init", "plan --offline", "apply --help", "machine"})
    void command_thatNeedsOnlyFiles_runsAnywhere(String line) {
        assertThatCode(() -> PortableCommands.requirePortable(List.of(line.split(" "))))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"proxy -c", "daemon", "plan", "status"})
    void command_thatActsOnThisComputer_needsLinux(String line) {
        assertThatThrownBy(() -> PortableCommands.requirePortable(List.of(line.split(" "))))
                .hasMessageContaining("needs Linux");
    }
}
