package io.aplomb.cluster.path;

import com.google.protobuf.ByteString;
import java.util.Map;

/**
 * The observations that one node sends with its probes. Immutable.
 *
 * @param paths the paths to this node that are not {@link PathState#GOOD}, by sender
 * @param daemon an encoded {@link DaemonReport}; empty while the node's daemon is absent
 */
public record PathReport(Map<String, PathState> paths, ByteString daemon) {
    static final PathReport EMPTY = new PathReport(Map.of(), ByteString.EMPTY);

    /** Copies the map. */
    public PathReport {
        paths = Map.copyOf(paths);
    }

    PathState from(String sender) {
        return paths.getOrDefault(sender, PathState.GOOD);
    }
}
