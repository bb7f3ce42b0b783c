package io.aplomb.databases.client;

import io.aplomb.databases.postgresql.ProgramDirectories;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The programs psql and pg_dump. */
record PostgresqlClient(Login login) implements SqlClient {
    private static final String PACKAGE = "postgresql-client";

    /** The options of a dump that any user can load. */
    private static final List<String> PORTABLE =
            List.of("--no-owner", "--no-acl", "--no-tablespaces");

    @Override
    public ClientCommand shell(boolean readOnly, List<String> arguments) throws IOException {
        Map<String, String> variables = connection();
        variables.put("PSQL_HISTORY", "/dev/null");
        if (readOnly) {
            variables.put("PGOPTIONS", "-c default_transaction_read_only=on");
        }
        return command(program("psql"), arguments, variables);
    }

    @Override
    public ClientCommand dump() throws IOException {
        return command(program("pg_dump"), PORTABLE, connection());
    }

    private Map<String, String> connection() {
        return new HashMap<>(
                Map.of(
                        "PGHOST", login.server().address(),
                        "PGPORT", Integer.toString(login.server().port()),
                        "PGDATABASE", login.database(),
                        "PGUSER", login.user(),
                        "PGPASSWORD", login.password(),
                        "PGSSLMODE", "require"));
    }

    private ClientCommand command(
            String program, List<String> arguments, Map<String, String> variables)
            throws IOException {
        Map<String, String> all = new HashMap<>(variables);
        all.put("PGCONNECT_TIMEOUT", "15");
        return ClientCommand.of(
                login, Stream.concat(Stream.of(program), arguments.stream()).toList(), all);
    }

    /** Returns a program of the set's version, if that is installed. */
    private String program(String name) throws IOException {
        Stream<Path> own = ProgramDirectories.of(login.server().programs().majorVersion());
        return ProgramSearch.find(
                login, List.of(name), Stream.concat(own, ProgramDirectories.all()), PACKAGE);
    }
}
