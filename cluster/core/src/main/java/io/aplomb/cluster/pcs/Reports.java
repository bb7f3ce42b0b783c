package io.aplomb.cluster.pcs;

import java.util.ArrayList;
import java.util.List;

/** Collects a command's messages for standard error, in order. Not thread-safe. */
final class Reports {

    /** The final line after errors. */
    static final String UNABLE = "Error: Errors have occurred, therefore pcs is unable to continue";

    private final List<String> lines = new ArrayList<>();
    private final boolean force;
    private boolean failed;

    /**
     * Creates an empty collector.
     *
     * @param force whether {@code --force} is set
     */
    Reports(boolean force) {
        this.force = force;
    }

    /** Adds a line without a prefix. */
    void note(String text) {
        lines.add(text);
    }

    void warning(String text) {
        lines.add("Warning: " + text);
    }

    void deprecation(String text) {
        lines.add("Deprecation Warning: " + text);
    }

    void error(String text) {
        lines.add("Error: " + text);
        failed = true;
    }

    /** Adds an error, or a warning if {@code --force} is set. */
    void forceable(String text) {
        if (force) {
            warning(text);
        } else {
            error(text + ", use --force to override");
        }
    }

    boolean hasErrors() {
        return failed;
    }

    /** Aborts the command if an error was reported. */
    void stopOnErrors() {
        if (failed) {
            lines.add(UNABLE);
            throw InvalidCommand.reported();
        }
    }

    /** Like {@link #stopOnErrors}, without the final summary line. */
    void stopOnErrorsQuietly() {
        if (failed) {
            throw InvalidCommand.reported();
        }
    }

    List<String> lines() {
        return List.copyOf(lines);
    }
}
