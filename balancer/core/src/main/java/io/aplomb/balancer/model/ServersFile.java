package io.aplomb.balancer.model;

import java.util.Map;

/**
 * {@code servers-file}: servers of a backend that follow a file while the program runs.
 *
 * @param lines by the server's name, as they were when the configuration was read
 */
public record ServersFile(String path, Map<String, String> lines) {
    public ServersFile {
        lines = Map.copyOf(lines);
    }

    /** A line of the file, and what it means. */
    public record Entry(String line, Server server) {}
}
