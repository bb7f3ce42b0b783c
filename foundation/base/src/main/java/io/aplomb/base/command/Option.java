package io.aplomb.base.command;

/**
 * An option of a command.
 *
 * @param name its name, including dashes
 * @param letter its short name, such as {@code -f}, or an empty string
 * @param label the name of its value in the synopsis, or an empty string if it takes none
 * @param description its text in the help, or {@link #HIDDEN}
 */
record Option(String name, String letter, String label, String description) {
    /** The label of an option whose value is optional, and can only follow {@code =}. */
    static final String AFTER_EQUALS = "[=N]";

    /** The description of an option that only Aplomb itself passes. */
    static final String HIDDEN = "hidden";

    /** Returns whether the next argument is the value. */
    boolean requiresValue() {
        return !label.isEmpty() && !label.startsWith("[");
    }

    /** Returns whether the values of repeated occurrences are joined by commas. */
    boolean isList() {
        return label.endsWith(",...");
    }

    boolean isHidden() {
        return description.equals(HIDDEN);
    }

    /** Returns the option as the help lists it, such as {@code -n, --lines N}. */
    String term() {
        return (letter.isEmpty() ? "" : letter + ", ")
                + name
                + (label.isEmpty() || label.equals(AFTER_EQUALS) ? label : " " + label);
    }
}
