package io.aplomb.host.text;

import picocli.CommandLine.Model.OptionSpec;

/** Factories for common kinds of picocli options. */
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
}
