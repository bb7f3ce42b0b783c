package io.aplomb.balancer.model;

import java.util.Map;

/**
 * {@code servers-file}: a file that is watched at run time for a backend's servers.
 *
 * @param lines the lines by server name, as of configuration loading
 */
public record ServersFile(String path, Map<String, String> lines) {
    public ServersFile {
        lines = Map.copyOf(lines);
    }

    /** A line of the file and the server parsed from it. */
    public record Entry(String line, Server server) {}
}
