package io.aplomb.databases.client;

import java.io.IOException;
import java.io.OutputStream;

/** The client programs of an engine that has SQL. Immutable. */
public sealed interface SqlClient extends Client permits PostgresqlClient, MysqlClient {
    /**
     * Returns the programs for a login.
     *
     * @throws IOException if its engine has no SQL
     */
    static SqlClient of(Login login) throws IOException {
        if (Client.of(login) instanceof SqlClient client) {
            return client;
        }
        throw new IOException(
                "the set '%s' runs Valkey, which has no dumps in SQL\n  to copy its data, see: aplomb backup --help"
                        .formatted(login.set()));
    }

    /** Returns the command that prints the database as SQL, from one snapshot. */
    ClientCommand dump() throws IOException;

    /** Writes the result of {@link #dump}, and fails unless it is complete. */
    default void dumpTo(OutputStream out) throws IOException, InterruptedException {
        try (ClientProcess program = ClientProcess.start(dump())) {
            program.output().transferTo(out);
            program.requireSuccess();
        }
    }
}
