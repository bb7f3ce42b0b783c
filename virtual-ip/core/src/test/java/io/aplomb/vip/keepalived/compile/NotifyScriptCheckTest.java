package io.aplomb.vip.keepalived.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Severity;
import io.aplomb.vip.keepalived.TestConfigs;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests based on the course's script, which reads $3 but receives one argument and therefore does
 * nothing.
 */
final class NotifyScriptCheckTest {

    private static List<String> warnings(String lines, String script) {
        return TestConfigs.found(
                TestConfigs.load(TestConfigs.instance("VI_1", lines), Map.of("/etc/n.sh", script)),
                Severity.WARNING);
    }

    @Test
    void script_thatReadsMoreThanItGets_isNamed() {
        assertThat(warnings("notify_master \"/etc/n.sh master\"", "#!/bin/sh\nSTATE=${3:-x}\n"))
                .containsExactly(
                        "5: /etc/n.sh reads $3 but gets 1 argument from notify_master:"
                                + " the parameter will be empty");
        assertThat(warnings("notify /etc/n.sh", "#!/usr/bin/env bash\necho $5\n"))
                .containsExactly(
                        "5: /etc/n.sh reads $5 but gets 4 arguments from notify:"
                                + " the parameter will be empty");
    }

    @Test
    void script_thatGetsWhatItReads_isLeftAlone() {
        assertThat(warnings("notify /etc/n.sh", "#!/bin/sh\necho $1 $2 $3 $4\n")).isEmpty();
        assertThat(warnings("notify_master \"/etc/n.sh a b c\"", "#!/bin/sh\necho $3\n")).isEmpty();
        assertThat(warnings("notify_fault /etc/n.sh", "#!/bin/sh\nawk '{print $3}' # $4\n"))
                .isEmpty();
    }

    @Test
    void program_thatIsNoShellScript_isLeftAlone() {
        assertThat(warnings("notify_fault /etc/n.sh", "#!/usr/bin/perl\n$3\n")).isEmpty();
        assertThat(warnings("notify_fault /bin/absent", "")).isEmpty();
    }
}
