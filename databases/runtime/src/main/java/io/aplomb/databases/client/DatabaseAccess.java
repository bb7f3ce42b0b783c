package io.aplomb.databases.client;

import io.aplomb.cluster.cli.CommandFailure;
import java.io.IOException;

/** The requests with which a command gets to the data of a replica set. Each method blocks. */
public interface DatabaseAccess {
    /** The purposes of a login, which decide about the server. */
    enum Use {
        /** Only the primary is suitable. */
        WRITE,
        /** A replica is used if this site has no primary. */
        READ,
        /**
         * Like {@link #READ}, but with Valkey, whose sessions cannot be read-only, always a
         * replica.
         */
        READ_ONLY
    }

    /**
     * Returns the login of a database's owner.
     *
     * @param set an empty text for the only set, or else the only one with SQL
     * @param database an empty text for the set's only database
     */
    Login login(String set, String database, Use use)
            throws CommandFailure, IOException, InterruptedException;
}
