package io.aplomb.cluster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.RefusedException;
import io.aplomb.base.Setting;
import io.aplomb.base.ValueSyntax;
import io.aplomb.host.control.BufferingCaller;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SubcommandsTest {
    private record Call(ResourceSetup resources, Arguments arguments) implements CommandCall {}

    private record Example(String name, String defaultValue, ValueSyntax syntax, String description)
            implements Setting {}

    private static final Setting[] SETTINGS = {
        new Example("MAX_LAG", "10", ValueSyntax.COUNT, "the seconds of lag")
    };

    private static final Subcommands<Call> TABLE =
            new Subcommands<Call>("tool")
                    .add(
                            "create NAME A[,B...]:DIRECTORY [--engine one]\n[--force] [OPTION...]",
                            "make one",
                            SubcommandsTest::echo)
                    .add("set NAME KEY=VALUE...", "change it", SubcommandsTest::echo)
                    .or("set --all", "")
                    .add(
                            "refuse",
                            "fail",
                            _ -> {
                                throw new RefusedException("not now");
                            })
                    .settings("Options of create:", SETTINGS, each -> "--" + each.label());

    private static int echo(Call call) {
        return call.print(
                call.arguments().operands(),
                call.arguments().operands() + " " + call.arguments().options());
    }

    @Test
    void usage_listsEveryFormAndSetting() throws IOException {
        assertThat(run("create --help").output())
                .isEqualTo(
                        """
                        Usage: aplomb tool COMMAND ... [--json]
                          create NAME A[,B...]:DIRECTORY [--engine one]
                                      [--force] [OPTION...]
                                                        make one
                          set NAME KEY=VALUE...         change it
                          set --all
                          refuse                        fail
                        Options of create:
                          --max-lag                     the seconds of lag (10)
                        """);
    }

    @Test
    void run_takesTheOptionsOfTheSynopsisAndTheSettings() throws IOException {
        assertThat(run("create --force x a:/d --engine two --max-lag=3").output())
                .isEqualTo("[x, a:/d] {--force=, --engine=two, --max-lag=3}");
        assertThat(run("set x a=1 b=2 --json").output()).isEqualTo("[\"x\",\"a=1\",\"b=2\"]\n");
        assertThat(run("set --all").code()).isZero();
        assertThat(run("set x a=1 --max-lag 3").errors()).contains("'--max-lag' is not supported");
    }

    @Test
    void run_wrongNumberOfOperands_showsEveryForm() throws IOException {
        assertThat(run("create x a:/d more").code()).isOne();
        assertThat(run("set x").errors())
                .isEqualTo(
                        "Error: expected: aplomb tool set NAME KEY=VALUE...\n  or: aplomb tool set --all\n");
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
