package io.aplomb.balancer.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.model.StatsSocket.Level;
import io.aplomb.balancer.observability.stats.SampleProxies;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Compares responses with those of HAProxy 2.6.12's master socket, with one process in both roles.
 */
final class MasterInterpreterTest {

    private static final long PID = ProcessHandle.current().pid();

    private final CommandSession session = new CommandSession(Level.ADMIN, 10_000);
    private final MasterInterpreter master =
            new MasterInterpreter(
                    RuntimeCommandsTest.commands(new SampleProxies()), new Control(), "2.6.12");

    private static final class Control implements MasterControl {
        @Override
        public List<Child> programs() {
            return List.of();
        }

        @Override
        public Status status() {
            return new Status(3, 1, 90_061, 59);
        }

        @Override
        public Outcome reload() {
            return new Outcome(false, "[ALERT] (1) : config : no\n");
        }

        @Override
        public Outcome last() {
            return new Outcome(true, "");
        }
    }

    private String execute(String line) {
        return master.execute(line, session);
    }

    @Test
    void showProc_hasHaproxysColumns() {
        String pid = "%-15d ".formatted(PID);

        assertThat(execute("show proc"))
                .isEqualTo(
                        "#<PID>          <type>          <reloads>       <uptime>        <version>      \n"
                                + pid
                                + "master          3 [failed: 1]   1d01h01m01s     2.6.12         \n"
                                + "# workers\n"
                                + pid
                                + "worker          1               0d00h00m59s     2.6.12         \n"
                                + "# programs\n\n");
    }

    @Test
    void worker_selectedByNumberPidOrPermanently_receivesCommands() {
        assertThat(execute("@1 show version; show version")).isEqualTo("2.6.12\n\n2.6.12\n\n");
        assertThat(execute("@1 get weight none/x"))
                .isEqualTo(execute("@!" + PID + " get weight none/x"));
        assertThat(master.prompt(session)).isEqualTo("master[ReloadFailed]> ");

        assertThat(execute("@1")).isEmpty();

        assertThat(master.prompt(session)).isEqualTo(PID + "> ");
        assertThat(execute("show proc")).startsWith("Unknown command");
        assertThat(execute("@master show proc")).startsWith("#<PID>");
    }

    @Test
    void prefix_unknownProcess_endsTheSession() {
        assertThat(execute("@2 show version"))
                .isEqualTo("Can't find the target PID matching the prefix '@2'\n");
        assertThat(session.ended()).isTrue();
    }

    @Test
    void reload_adminOnly_reportsItsResult() {
        assertThat(execute("operator; reload")).isEqualTo("Permission denied\n\n");

        CommandSession other = new CommandSession(Level.ADMIN, 10_000);
        assertThat(master.execute("reload", other))
                .isEqualTo("Success=0\n--\n[ALERT] (1) : config : no\n\n");
        assertThat(other.ended()).isTrue();
    }

    @Test
    void modes_switchedSilently_showInThePrompt() {
        assertThat(execute("expert-mode on; experimental-mode on; mcli-debug-mode on")).isEmpty();
        assertThat(execute("show env NONE")).isEqualTo("Variable not found\n\n");
        assertThat(execute("@1")).isEmpty();
        assertThat(master.prompt(session)).isEqualTo(PID + "(xed)> ");
    }

    @Test
    void semicolon_escaped_doesNotSplitCommands() {
        assertThat(execute("@1 show env A\\;show version")).isEqualTo("Variable not found\n\n");
        assertThat(execute("@1 show env A\\\\;show version"))
                .isEqualTo("Variable not found\n\n2.6.12\n\n");
    }

    @Test
    void payload_afterSeveralCommands_goesWithTheLast() {
        assertThat(execute("show cli level; @1 show env A <<\na;b"))
                .isEqualTo("admin\n\nVariable not found\n\n");
    }

    @Test
    void listeners_arePassedOnlyAtAdminLevel() {
        assertThat(master.passesListeners(session)).isTrue();
        assertThat(execute("operator")).isEmpty();
        assertThat(master.passesListeners(session)).isFalse();
    }
}
