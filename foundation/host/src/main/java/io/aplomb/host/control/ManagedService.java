package io.aplomb.host.control;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.host.logging.LogLine;
import io.aplomb.host.logging.RecentLines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The operations that a process offers on its control socket. Every method is thread-safe and may
 * block.
 */
public interface ManagedService {

    /** Returns the current status. */
    ProcessStatusReport status() throws IOException;

    /**
     * Executes an operator action.
     *
     * @param author the user who requested it
     * @return empty if this process does not have the action's target
     */
    Optional<ActionOutcome> act(Action action, String author) throws IOException;

    /**
     * Reloads the configuration files. On failure nothing changes, and the outcome describes the
     * errors.
     */
    ActionOutcome reload() throws IOException;

    /**
     * Validates the configuration with new content for one of its files, using the same parser as a
     * reload. Changes nothing.
     *
     * @param file one of {@link ProcessStatusReport#configuration}
     */
    ActionOutcome check(Path file, byte[] content) throws IOException;

    /** Returns the recent log lines, oldest first. */
    default List<LogLine> log() throws IOException {
        return RecentLines.all();
    }

    /** Runs a subcommand of {@code aplomb cache}. Returns empty if this process has no cache. */
    default Optional<ActionOutcome> cache(List<String> arguments) throws IOException {
        return Optional.empty();
    }
}
