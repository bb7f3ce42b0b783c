package io.aplomb.daemon.config;

import io.aplomb.host.text.Options;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** What the command line of {@code aplomb configuration} accepts. */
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
                        "The configuration files of all machines: what is in force, what was, what"
                                + " differs, and another one for several machines or none. NAME is"
                                + " that of a file, haproxy.cfg; the only one, if not given.")
                .synopsisSubcommandLabel("COMMAND");
        add(all, command(LIST, "Those of all machines, and who changed them last.", "0", ""));
        add(all, on(command(SHOW, "A text: in force, or of a version.", "0..2", "[NAME] VERSION")));
        add(all, on(command(HISTORY, "Its versions, the newest first.", "0..1", "NAME")));
        add(
                all,
                on(
                        command(
                                DIFF,
                                "What the last change was; or what differs from a version, or"
                                        + " between two.",
                                "0..3",
                                "[NAME] VERSION")));
        add(
                all,
                on(
                        command(
                                CHECK,
                                "Whether a file would do, and what it would change; nothing"
                                        + " changes. - is standard input.",
                                "1..2",
                                "FILE [NAME]")));
        add(
                all,
                why(on(
                                command(
                                        APPLY,
                                        "Put a file in force on all machines named, or on"
                                                + " none. - is standard input.",
                                        "1..2",
                                        "FILE [NAME]")))
                        .addOption(
                                OptionSpec.builder(SEEN)
                                        .type(int.class)
                                        .arity("1")
                                        .paramLabel("VERSION")
                                        .description(
                                                "Only where this version is still in force, and"
                                                        + " others have the same text.")
                                        .build()));
        add(
                all,
                why(
                        on(
                                command(
                                        ROLL_BACK,
                                        "Put an older version in force again.",
                                        "1..2",
                                        "[NAME] VERSION"))));
        return all;
    }

    private static void add(CommandSpec all, CommandSpec command) {
        all.addSubcommand(command.name(), command);
    }

    private static CommandSpec command(String name, String about, String arity, String words) {
        CommandSpec command = failing(CommandSpec.create().name(name));
        command.usageMessage().description(about);
        command.addOption(Options.help());
        if (!words.isEmpty()) {
            command.addPositional(
                    PositionalParamSpec.builder()
                            .index("0..*")
                            .arity(arity)
                            .type(List.class)
                            .auxiliaryTypes(String.class)
                            .paramLabel(words)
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
                        .description("Where; this machine, if not given. Several: lb1,lb2")
                        .build());
    }

    private static CommandSpec why(CommandSpec command) {
        return command.addOption(Options.text("-m", WHY, "WHY", "For the history."));
    }

    private static CommandSpec failing(CommandSpec command) {
        command.exitCodeOnInvalidInput(FAILED);
        command.exitCodeOnExecutionException(FAILED);
        return command;
    }
}
