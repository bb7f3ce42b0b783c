package io.aplomb.databases.client;

import java.io.IOException;
import java.util.List;

/** The client programs of an engine, for one login. Immutable. */
public sealed interface Client permits SqlClient, ValkeyClient {
    /** Returns the programs for a login. */
    static Client of(Login login) {
        return switch (login.engine().protocol()) {
            case POSTGRESQL -> new PostgresqlClient(login);
            case MYSQL -> new MysqlClient(login);
            case RESP -> new ValkeyClient(login);
        };
    }

    /** Returns the login. */
    Login login();

    /**
     * Returns the command of the interactive client.
     *
     * @param readOnly whether transactions are read-only unless the user changes that. With Valkey,
     *     the login must be that of a replica instead
     * @param arguments further arguments of the program
     * @throws IOException if the program is not installed
     */
    ClientCommand shell(boolean readOnly, List<String> arguments) throws IOException;
}
