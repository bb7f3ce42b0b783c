package io.aplomb.daemon.config;

import io.aplomb.api.platform.ActionOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;

/** A running process that uses a configuration document. */
interface ReloadableProcess {

    /** Returns a display name such as {@code haproxy 4242}. */
    String name();

    /**
     * Validates new content for a file without applying it.
     *
     * @throws IOException if the process does not respond
     */
    ActionOutcome check(Path file, byte[] content) throws IOException;

    /**
     * Makes the process reload its files. If it rejects them, it keeps its current configuration.
     *
     * @throws IOException if the process does not respond
     */
    ActionOutcome reload() throws IOException;

    /**
     * Returns what is unhealthy now, such as {@code backend app is down}. A problem keeps its text
     * while it lasts.
     *
     * @throws IOException if the process does not respond
     */
    Set<String> problems() throws IOException;
}
