package io.aplomb.api.platform;

import java.util.List;

/**
 * The progress of a {@link PlatformCommand}. Immutable.
 *
 * @param machine the machine that runs it
 * @param done whether it has ended, and has observed its result
 * @param lines the end of its output; the reason for a failure comes last
 */
public record CommandRun(
        String machine, String id, boolean running, boolean done, List<String> lines) {

    /** Copies the list. */
    public CommandRun {
        lines = List.copyOf(lines);
    }
}
