package io.aplomb.platform.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.base.ShellTokenizer;
import io.aplomb.base.command.CommandTable;
import io.aplomb.base.command.UsageException;
import io.aplomb.console.access.Role;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PermittedCommandsTest {
    private static List<String> check(Role role, String line) throws UsageException {
        return PermittedCommands.check(role, ShellTokenizer.of(line)).arguments();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "status",
                "status --json",
                "history web --since=2h",
                "app releases web",
                "db status",
                "console --stdio"
            })
    void readingCommand_isPermittedToBothRoles(String line) throws UsageException {
        assertThat(check(Role.VIEWER, line)).isEqualTo(ShellTokenizer.of(line));
        assertThat(check(Role.OPERATOR, line)).isEqualTo(ShellTokenizer.of(line));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "app logs web",
                "logs n1",
                "app releases web 3",
                "app restart web",
                "app rollback web 3",
                "app maintenance web on",
                "db switchover --to=n2",
                "backup run",
                "node standby n1"
            })
    void logsAndChanges_needAnOperator(String line) throws UsageException {
        assertThat(check(Role.OPERATOR, line)).isEqualTo(ShellTokenizer.of(line));
        assertThatThrownBy(() -> check(Role.VIEWER, line)).hasMessageContaining("a viewer");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "sh",
                "/usr/lib/openssh/sftp-server",
                "scp -t /root",
                "status; id",
                "status && id",
                "history $(id)",
                "app run web -- id",
                "app deploy web",
                "app",
                "db shell",
                "db dump -",
                "maintain -- id",
                "maintain --call {}",
                "apply",
                "ssh-key add me -",
                "ssh-key list",
                "ssh-key serve 00",
                "secret list",
                "backup export-key",
                "report",
                "config show",
                "console token add me --role admin",
                "console --stdio --credential=00",
                "console --stdio=x",
                "console --listen 0.0.0.0:1",
                "app maintenance web on --content /etc/shadow",
                "timeline /etc/shadow",
                "timeline --note x",
                "logs ../n1",
                "status --state /tmp",
                "status --file=/tmp/x",
                "status --lab",
                "status --on n2",
                "history -- --file",
                "app restart web -- id",
                "node standby n1 -f /tmp/x",
                "resource create r ocf:heartbeat:anything",
                "--log-format json app run web"
            })
    void waysToAShellAFileOrAnotherRole_areRefused(String line) {
        assertThatThrownBy(() -> check(Role.OPERATOR, line)).isInstanceOf(UsageException.class);
        assertThatThrownBy(() -> check(Role.VIEWER, line)).isInstanceOf(UsageException.class);
    }

    @Test
    void valueOfAnOption_cannotBecomeAnArgument() throws UsageException {
        assertThat(check(Role.OPERATOR, "app logs -n 5 -f --text '--file=/x $(id)' web"))
                .containsExactly(
                        "app", "logs", "web", "--lines=5", "--follow", "--text=--file=/x $(id)");
    }

    @Test
    void eachNativeCommand_exists() {
        for (String name : PermittedCommands.commands(Role.OPERATOR)) {
            if (CommandTable.has(ShellTokenizer.of(name).getFirst())) {
                assertThat(CommandTable.get(name).needsSubcommand()).as(name).isFalse();
            }
        }
    }
}
