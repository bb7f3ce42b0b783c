package io.aplomb.cluster.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.base.RefusedException;
import io.aplomb.base.command.Arguments;
import io.aplomb.base.command.Command;
import io.aplomb.base.command.CommandTable;
import io.aplomb.host.control.BufferingCaller;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SubcommandsTest {
    private record Call(ResourceSetup resources, Arguments arguments) implements CommandCall {}

    private static final Command SYNTAX =
            CommandTable.parse(
                    """
                    tool COMMAND [--json]
                        Operates things.

                    tool create NAME [--engine ENGINE]
                        Makes one.
                        --engine: Its kind.

                    tool refuse
                        Fails.
                    """);

    private static final Subcommands<Call> TABLE =
            new Subcommands<Call>(SYNTAX)
                    .add("create", SubcommandsTest::echo)
                    .add(
                            "refuse",
                            _ -> {
                                throw new RefusedException("not now");
                            })
                    .complete();

    private static int echo(Call call) {
        return call.print(
                call.arguments().operands(),
                call.arguments().operands() + " " + call.arguments().options());
    }

    @Test
    void run_helpOption_describesTheSubcommandAndRunsNothing() throws IOException {
        assertThat(run("refuse -h").code()).isZero();
        assertThat(run("create --help").output())
                .startsWith("Usage: aplomb tool create NAME [--engine ENGINE]\n");
    }

    @Test
    void run_passesTheParsedArguments() throws IOException {
        assertThat(run("create --engine two x").output()).isEqualTo("[x] {--engine=two}");
        assertThat(run("create x --json").output()).isEqualTo("[\"x\"]\n");
    }

    @Test
    void run_wrongNumberOfOperands_showsTheSynopsis() throws IOException {
        assertThat(run("create x more"))
                .isEqualTo(
                        new BufferingCaller.CommandResult(
                                1,
                                "",
                                "Error: too many operands\n  usage: aplomb tool create NAME [--engine ENGINE]\n"));
    }

    @Test
    void codeAndTable_mustHaveTheSameSubcommands() {
        assertThatThrownBy(() -> new Subcommands<Call>(SYNTAX).add("other", _ -> 0))
                .hasMessageContaining("the table lacks other");
        assertThatThrownBy(() -> new Subcommands<Call>(SYNTAX).add("create", _ -> 0).complete())
                .hasMessageContaining("refuse has no code");
    }

    @Test
    void run_unknownCommandOrRefusal_isAnError() throws IOException {
        assertThat(run("craete").errors()).contains("there is no command 'tool craete'", "create");
        assertThat(run("refuse"))
                .isEqualTo(new BufferingCaller.CommandResult(1, "", "Error: not now\n"));
    }

    private static BufferingCaller.CommandResult run(String line) throws IOException {
        Tool tool =
                call ->
                        TABLE.run(
                                call,
                                arguments -> new Call(new ResourceSetup(call, _ -> 1), arguments));
        List<String> arguments = List.of(line.split(" "));
        return BufferingCaller.run(
                caller ->
                        Tool.execute(
                                tool,
                                new ToolCall(caller, arguments, new ResourceSetupTest.Commits())),
                arguments,
                Map.of());
    }
}
