package io.aplomb.daemon.config;

import io.aplomb.api.platform.ActionOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** The daemon's configuration directory, in which each file enables a component. Thread-safe. */
public interface ConfigDirectory {
    /**
     * Returns the paths of the files that can be rolled out, existing or not, by name.
     *
     * @throws IOException if the links to the directory cannot be resolved
     */
    Map<String, Path> files() throws IOException;

    /** Starts, reloads or stops the component of one of these files, and waits for the result. */
    ActionOutcome apply(String name);
}
