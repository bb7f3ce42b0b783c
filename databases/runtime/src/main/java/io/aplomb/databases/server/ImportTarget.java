package io.aplomb.databases.server;

import io.aplomb.databases.dump.ImportCapacity;
import io.aplomb.databases.model.OwnedDatabase;
import java.io.IOException;
import java.util.Map;

/**
 * The steps of an import that need the privileges of the daemon. A dump is loaded into the
 * <em>staging database</em>, which then takes the place of the application's. A set has one import
 * at a time. All steps but the first two run on the primary, and are replicated. Thread-safe.
 */
public interface ImportTarget {
    /** The name of the staging database. */
    String STAGING = "aplomb_import";

    /** The name under which the replaced data waits for its removal. */
    String FORMER = "aplomb_former";

    /** The login with which a dump is loaded into the staging database. */
    record Loader(String user, String password) {
        @Override
        public String toString() {
            return user;
        }
    }

    /** Describes what this server offers to an import into a database. */
    ImportCapacity capacity(String database) throws IOException;

    /** Returns {@link ImportCapacity#roomBytes}, without a connection. */
    long roomBytes();

    /**
     * Creates an empty staging database, after a {@link #discard}.
     *
     * @param extensions as in {@link io.aplomb.databases.dump.DumpSummary}
     */
    Loader prepare(OwnedDatabase database, Map<String, String> extensions) throws IOException;

    /** Ends the sessions of a database, and replaces all its tables at once by the staged ones. */
    void replace(OwnedDatabase database) throws IOException, InterruptedException;

    /**
     * Completes or undoes an interrupted {@link #replace}, and removes the staged and the former
     * data.
     */
    void discard() throws IOException;
}
