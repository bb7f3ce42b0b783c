package io.aplomb.daemon.config;

import io.aplomb.host.text.CliOptions;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The command-line syntax of {@code aplomb configuration}. */
final class ConfigurationSpec {
    static final String LIST = "list";
    static final String SHOW = "show";
    static final String HISTORY = "history";
    static final String DIFF = "diff";
    static final String CHECK = "check";
    static final String APPLY = "apply";
    static final String ROLL_BACK = "roll-back";

    static final String ON = "--on";
    static final String WHY = "--message";
    static final String SEEN = "--seen";

    private static final int FAILED = 1;

    private ConfigurationSpec() {}

    static CommandSpec all() {
        CommandSpec all = failing(CommandSpec.create().name(ConfigurationCommand.NAME));
        all.usageMessage()
                .description(
                        "Show, compare and change the configuration files of all machines. A"
                                + " change applies to all named machines or to none. NAME is a file"
                                + " name such as haproxy.cfg; it may be omitted if there is only one.")
                .synopsisSubcommandLabel("COMMAND");
        add(
                all,
                command(
                        LIST,
                        "List the configurations of all machines and their last changes.",
                        "0",
                        ""));
        add(
                all,
                on(
                        command(
                                SHOW,
                                "Print the active text, or that of a version.",
                                "0..2",
                                "[NAME] VERSION")));
        add(all, on(command(HISTORY, "List the versions, newest first.", "0..1", "NAME")));
        add(
                all,
                on(
                        command(
                                DIFF,
                                "Show the last change, the changes since a version, or those between"
                                        + " two versions.",
                                "0..3",
                                "[NAME] VERSION")));
        add(
                all,
                on(
                        command(
                                CHECK,
                                "Validate a file and show what it would change, without applying it."
                                        + " - is standard input.",
                                "1..2",
                                "FILE [NAME]")));
        add(
                all,
                why(on(
                                command(
                                        APPLY,
                                        "Apply a file to all named machines, or to none. - is standard input.",
                                        "1..2",
                                        "FILE [NAME]")))
                        .addOption(
                                OptionSpec.builder(SEEN)
                                        .type(int.class)
                                        .arity("1")
                                        .paramLabel("VERSION")
                                        .description(
                                                "Apply only if this version is still active and the other machines"
                                                        + " have the same text.")
                                        .build()));
        add(
                all,
                why(
                        on(
                                command(
                                        ROLL_BACK,
                                        "Roll back to an older version.",
                                        "1..2",
                                        "[NAME] VERSION"))));
        return all;
    }

    private static void add(CommandSpec all, CommandSpec command) {
        all.addSubcommand(command.name(), command);
    }

    private static CommandSpec command(String name, String about, String arity, String label) {
        CommandSpec command = failing(CommandSpec.create().name(name));
        command.usageMessage().description(about);
        command.addOption(CliOptions.help());
        if (!label.isEmpty()) {
            command.addPositional(
                    PositionalParamSpec.builder()
                            .index("0..*")
                            .arity(arity)
                            .type(List.class)
                            .auxiliaryTypes(String.class)
                            .paramLabel(label)
                            .build());
        }
        return command;
    }

    private static CommandSpec on(CommandSpec command) {
        return command.addOption(
                OptionSpec.builder(ON)
                        .type(List.class)
                        .auxiliaryTypes(String.class)
                        .arity("1")
                        .splitRegex(",")
                        .paramLabel("MACHINE")
                        .description("The target machines, such as lb1,lb2 (default: this one).")
                        .build());
    }

    private static CommandSpec why(CommandSpec command) {
        return command.addOption(
                CliOptions.text("-m", WHY, "WHY", "The reason to record in the history."));
    }

    private static CommandSpec failing(CommandSpec command) {
        command.exitCodeOnInvalidInput(FAILED);
        command.exitCodeOnExecutionException(FAILED);
        return command;
    }
}
