package io.aplomb.storage.volume;

/**
 * A directory on a server that holds one copy of a part of a volume. Immutable.
 *
 * @param server the UUID of the server's glusterd
 * @param host the name or address under which Gluster knows the server
 * @param arbiter whether it holds only names and attributes, and so only votes
 */
public record Brick(String server, String host, String path, boolean arbiter) {
    /** The TCP port of glusterd, on each machine that has a brick. */
    public static final int GLUSTERD_PORT = 24_007;

    /** Returns the name in Gluster's commands, {@code HOST:PATH}. */
    public String name() {
        return host + ':' + path;
    }
}
