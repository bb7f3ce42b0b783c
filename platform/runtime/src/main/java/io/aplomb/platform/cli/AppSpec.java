package io.aplomb.platform.cli;

import io.aplomb.host.text.CliOptions;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The command-line syntax of {@code aplomb app}. */
final class AppSpec {
    static final String FOLLOW = "--follow";
    static final String SINCE = "--since";
    static final String LINES = "--lines";
    static final String SOURCE = "--source";
    static final String MAINTENANCE = "maintenance";
    static final String PAGE = "--content";

    private AppSpec() {}

    static CommandSpec of() {
        CommandSpec app = CommandSpec.create().name("app");
        app.usageMessage().description("Operates the applications of a platform.");
        add(app, "run", "Runs a program with an application's account, directory and variables.")
                .addPositional(
                        PositionalParamSpec.builder()
                                .index("1..*")
                                .arity("1..*")
                                .required(true)
                                .type(List.class)
                                .auxiliaryTypes(String.class)
                                .paramLabel("COMMAND")
                                .description("The program and its arguments, after --.")
                                .build());
        add(app, "logs", "Prints an application's output from all machines.")
                .addOption(CliOptions.flag("-f", FOLLOW, "Keep printing new lines."))
                .addOption(
                        CliOptions.text(
                                SINCE,
                                "AGE",
                                "Print the lines of this period, such as 30s, 10m, 2h or 1d."))
                .addOption(
                        CliOptions.text(
                                "-n",
                                LINES,
                                "COUNT",
                                "Print this many lines (default: 100; with --since, 10000)."))
                .addOption(
                        CliOptions.text(
                                SOURCE,
                                "NAME",
                                "Print only server, static, build, release, worker[-NAME] or job[-NAME]; or access, for the requests."));
        add(app, "jobs", "Lists an application's jobs, with their last and next runs.");
        add(app, "releases", "Lists an application's last releases.");
        add(app, "rollback", "Returns an application to an earlier release, but not its database.")
                .addPositional(
                        PositionalParamSpec.builder()
                                .index("1")
                                .arity("0..1")
                                .type(Integer.class)
                                .paramLabel("RELEASE")
                                .description("Its number (default: the one before the newest).")
                                .build());
        add(app, "restart", "Restarts an application's instances one at a time, and its workers.");
        addMaintenance(app);
        return app;
    }

    private static void addMaintenance(CommandSpec app) {
        add(app, MAINTENANCE, "Makes the balancers show a page in place of an application.")
                .addPositional(
                        PositionalParamSpec.builder()
                                .index("1")
                                .arity("1")
                                .required(true)
                                .type(String.class)
                                .paramLabel("on|off")
                                .description("Whether the page is shown.")
                                .build())
                .addOption(
                        CliOptions.text(
                                PAGE, "FILE", "Show this page of HTML; - is standard input."));
    }

    private static CommandSpec add(CommandSpec app, String name, String about) {
        CommandSpec command =
                CommandSpec.create()
                        .name(name)
                        .exitCodeOnInvalidInput(1)
                        .addOption(CliOptions.help())
                        .addPositional(
                                PositionalParamSpec.builder()
                                        .index("0")
                                        .arity("1")
                                        .required(true)
                                        .type(String.class)
                                        .paramLabel("APPLICATION")
                                        .description("Its name in the platform file.")
                                        .build());
        command.usageMessage().description(about);
        app.addSubcommand(name, command);
        return command;
    }
}
