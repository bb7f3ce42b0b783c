package io.aplomb.databases.client;

import io.aplomb.databases.model.Engine;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;

/** The origin of the data of an import. Immutable. */
public sealed interface ImportSource {
    /** A file on this machine. */
    record DumpPath(Path path) implements ImportSource {}

    /** The same database in a restored copy of its own server. */
    record Copy(Login login) implements ImportSource {}

    /**
     * A database on another server.
     *
     * @param url without a password
     */
    record Server(URI url, String password) implements ImportSource {
        /** Returns the protocol that the URL names. */
        Engine.Protocol protocol() {
            return url.getScheme().startsWith("postgres")
                    ? Engine.Protocol.POSTGRESQL
                    : Engine.Protocol.MYSQL;
        }

        @Override
        public String toString() {
            return url.toString();
        }
    }

    /**
     * Returns the source that an operand names. A server has no password yet.
     *
     * @throws IOException if it is a URL that is not valid, or has a password
     */
    static ImportSource of(String operand) throws IOException {
        if (!operand.matches("(?s)[\\w:+]+://.*")) {
            return new DumpPath(Path.of(operand));
        } else if (operand.matches("(?s)[^/]*//[^@]*:.*@.*|.*[?&](ssl)?password=.*")) {
            throw new IOException(
                    "the URL has a password, which other users can read on a command line\n"
                            + "  remove it; then type it when asked, or add --password-secret SECRET");
        }
        IOException invalid =
                new IOException(
                        "the URL is not valid\n  write postgresql://USER@HOST:PORT/DATABASE, or the same with mysql://");
        try {
            URI url = new URI(operand);
            if (!String.valueOf(url.getScheme()).matches("postgres(ql)?|mysql2?|mariadb")
                    || url.getHost() == null
                    || url.getUserInfo() == null
                    || !url.getPath().matches("/[^/]+")) {
                throw invalid;
            }
            return new Server(url, "");
        } catch (URISyntaxException malformed) {
            throw invalid;
        }
    }
}
