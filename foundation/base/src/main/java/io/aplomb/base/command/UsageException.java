package io.aplomb.base.command;

import java.util.List;

/**
 * Thrown for a command line that does not match its syntax. The first line of the message states
 * the problem, and the indented lines after it give advice.
 */
public final class UsageException extends Exception {
    private static final long serialVersionUID = 1;

    /** Creates an exception. */
    public UsageException(String problem, List<String> advice) {
        super(advice.isEmpty() ? problem : problem + "\n  " + String.join("\n  ", advice));
    }
}
