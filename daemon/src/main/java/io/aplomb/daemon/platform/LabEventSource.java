package io.aplomb.daemon.platform;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Locates a lab's events: the injected faults and the events of all its machines, running or not.
 */
@FunctionalInterface
public interface LabEventSource {
    /** Returns the current event directories. Thread-safe. */
    List<Path> directories() throws IOException;
}
