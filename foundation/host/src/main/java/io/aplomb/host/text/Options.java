package io.aplomb.host.text;

import picocli.CommandLine.Model.OptionSpec;

/** The usual sorts of options. */
public final class Options {
    private Options() {}

    /** One that is there or not. */
    public static OptionSpec flag(String name, String description) {
        return OptionSpec.builder(name)
                .type(boolean.class)
                .arity("0")
                .description(description)
                .build();
    }

    /** The same, with a short name. */
    public static OptionSpec flag(String letter, String name, String description) {
        return flag(name, description).toBuilder().names(letter, name).build();
    }

    /**
     * One with a word after it.
     *
     * @param label how the help calls the word
     */
    public static OptionSpec text(String name, String label, String description) {
        return OptionSpec.builder(name)
                .type(String.class)
                .arity("1")
                .paramLabel(label)
                .description(description)
                .build();
    }

    /** The same, with a short name. */
    public static OptionSpec text(String letter, String name, String label, String description) {
        return text(name, label, description).toBuilder().names(letter, name).build();
    }

    /** For every command. */
    public static OptionSpec help() {
        return OptionSpec.builder("-h", "--help")
                .usageHelp(true)
                .description("Print this text and end.")
                .build();
    }
}
