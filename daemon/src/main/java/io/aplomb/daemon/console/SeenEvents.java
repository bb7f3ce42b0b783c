package io.aplomb.daemon.console;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Where the events of a lab are: what was done to it, and what its machines wrote, on or off. */
@FunctionalInterface
public interface SeenEvents {
    /** The folders that there are now. Any thread. */
    List<Path> places() throws IOException;
}
