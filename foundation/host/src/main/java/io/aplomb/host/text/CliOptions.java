package io.aplomb.host.text;

import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Factories for common kinds of picocli options, operands and commands. */
public final class CliOptions {
    private CliOptions() {}

    /** Returns a boolean option. */
    public static OptionSpec flag(String name, String description) {
        return OptionSpec.builder(name)
                .type(boolean.class)
                .arity("0")
                .description(description)
                .build();
    }

    /** Returns the option with an additional short name. */
    public static OptionSpec flag(String letter, String name, String description) {
        return flag(name, description).toBuilder().names(letter, name).build();
    }

    /**
     * Returns an option that takes one string.
     *
     * @param label the argument's name in the help
     */
    public static OptionSpec text(String name, String label, String description) {
        return OptionSpec.builder(name)
                .type(String.class)
                .arity("1")
                .paramLabel(label)
                .description(description)
                .build();
    }

    /** Returns the option with an additional short name. */
    public static OptionSpec text(String letter, String name, String label, String description) {
        return text(name, label, description).toBuilder().names(letter, name).build();
    }

    /** Returns the help option. */
    public static OptionSpec help() {
        return OptionSpec.builder("-h", "--help")
                .usageHelp(true)
                .description("Print this help and exit.")
                .build();
    }

    /** Returns the only operand of a command. Its arity is {@code 1} or {@code 0..1}. */
    public static PositionalParamSpec operand(
            String label, String arity, Class<?> type, String description) {
        return PositionalParamSpec.builder()
                .index("0")
                .arity(arity)
                .type(type)
                .paramLabel(label)
                .description(description)
                .build();
    }

    /**
     * Returns a subcommand with the help option and, unless the label is empty, a list of operands.
     */
    public static CommandSpec subcommand(String name, String about, String arity, String label) {
        CommandSpec command = withExitCodeOne(CommandSpec.create().name(name)).addOption(help());
        command.usageMessage().description(about);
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

    /** Makes a command exit with 1 after invalid input or an exception, and returns it. */
    public static CommandSpec withExitCodeOne(CommandSpec command) {
        return command.exitCodeOnInvalidInput(1).exitCodeOnExecutionException(1);
    }
}
