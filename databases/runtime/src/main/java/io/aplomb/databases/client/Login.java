package io.aplomb.databases.client;

import io.aplomb.databases.model.Engine;
import io.aplomb.databases.server.ImportTarget;
import java.nio.file.Path;

/**
 * The place of a database on one server, and the credentials for it. Immutable.
 *
 * @param set the name of the replica set
 * @param server the server that the set has chosen
 */
public record Login(String set, Server server, String database, String user, String password) {
    /**
     * A server of a replica set.
     *
     * @param address a path for a Unix socket
     * @param epoch the epoch of the set when it was chosen
     */
    public record Server(String node, String address, int port, long epoch, Programs programs) {}

    /**
     * The client programs on this machine.
     *
     * @param directory their directory, or an empty text for the usual ones
     * @param majorVersion the version of PostgreSQL, or an empty text
     */
    public record Programs(Engine engine, String directory, String majorVersion) {}

    /** Returns the engine of the server. */
    public Engine engine() {
        return server.programs().engine();
    }

    /** Returns the login for the staging database on the same server. */
    public Login forImport(ImportTarget.Loader loader) {
        return new Login(set, server, ImportTarget.STAGING, loader.user(), loader.password());
    }

    /** Returns the same login for a temporary server on this machine, which has only a socket. */
    public Login atSocket(Path socket) {
        Server copy =
                new Server(
                        server.node(),
                        socket.toString(),
                        engine().defaultPort(),
                        server.epoch(),
                        server.programs());
        return new Login(set, copy, database, user, password);
    }

    /** Returns a text without the password. */
    @Override
    public String toString() {
        return "%s@%s/%s".formatted(user, server.node(), database);
    }
}
