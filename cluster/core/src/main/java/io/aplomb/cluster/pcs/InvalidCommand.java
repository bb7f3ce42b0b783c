package io.aplomb.cluster.pcs;

import java.util.ArrayList;
import java.util.List;

/**
 * Thrown to abort a command. {@link Router} converts it to a {@link PcsResult.Refused}, together
 * with the messages reported earlier.
 */
final class InvalidCommand extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient List<String> lines;
    private final boolean usage;

    private InvalidCommand(List<String> lines, boolean usage) {
        super(String.join("\n", lines), null, false, false);
        this.lines = lines;
        this.usage = usage;
    }

    /** Creates a syntax error that shows the usage text. */
    static InvalidCommand usage() {
        return new InvalidCommand(List.of(), true);
    }

    /** Creates an error. The reason has no {@code Error: } prefix. */
    static InvalidCommand because(String reason) {
        return new InvalidCommand(List.of("Error: " + reason), false);
    }

    /** Creates an error with a hint. Neither has its {@code Error: } or {@code Hint: } prefix. */
    static InvalidCommand because(String reason, String hint) {
        return new InvalidCommand(List.of("Error: " + reason, "Hint: " + hint), false);
    }

    /** Creates an error that also shows the usage text. */
    static InvalidCommand usageBecause(String reason) {
        return new InvalidCommand(List.of("Error: " + reason), true);
    }

    /** Creates an error with a hint that also shows the usage text. */
    static InvalidCommand usageBecause(String reason, String hint) {
        return new InvalidCommand(List.of("Error: " + reason, "Hint: " + hint), true);
    }

    /** Creates a syntax error that shows the usage text and a hint. */
    static InvalidCommand usageHint(String hint) {
        return new InvalidCommand(List.of("Hint: " + hint), true);
    }

    /** Creates an exception for errors that have already been reported. */
    static InvalidCommand reported() {
        return new InvalidCommand(List.of(), false);
    }

    /** Returns a copy with a line appended. */
    InvalidCommand withReport(String line) {
        List<String> more = new ArrayList<>(lines);
        more.add(line);
        return new InvalidCommand(more, usage);
    }

    List<String> lines() {
        return lines;
    }

    boolean isUsage() {
        return usage;
    }
}
