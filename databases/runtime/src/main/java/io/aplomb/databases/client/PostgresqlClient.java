package io.aplomb.databases.client;

import io.aplomb.base.BundledText;
import io.aplomb.databases.dump.ServerVersion;
import io.aplomb.databases.postgresql.ProgramDirectories;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The programs psql and pg_dump. */
record PostgresqlClient(Login login) implements SqlClient {
    private static final String PACKAGE = "postgresql-client";

    /** The options of a dump that any user can load. */
    private static final List<String> PORTABLE =
            List.of("--no-owner", "--no-acl", "--no-tablespaces");

    private static final List<String> BATCH =
            List.of(
                    "--no-psqlrc",
                    "--no-password",
                    "--quiet",
                    "--no-align",
                    "--tuples-only",
                    "--set=ON_ERROR_STOP=1",
                    "--file=-");

    /** Lets the owner see all rows, until the transaction is rolled back. */
    private static final String BEGIN_COUNT =
            """
            SET client_min_messages = error; SET statement_timeout = 0; SET default_transaction_read_only = off;
            ANALYZE;
            BEGIN;
            SELECT format('ALTER TABLE %s NO FORCE ROW LEVEL SECURITY', oid::regclass) FROM pg_class WHERE relforcerowsecurity \\gexec
            """;

    /** A path that has been set for the role takes precedence over that of the database. */
    private static final String EXTEND_SEARCH_PATH =
            """
            SET default_transaction_read_only = off; SET standard_conforming_strings = on;
            SELECT format('SELECT set_config(%L, %L, false)', name, concat_ws(', ', nullif(nullif(setting, ''), '""'), missing)),
                   format('ALTER %sDATABASE %I SET search_path FROM CURRENT',
                          CASE WHEN source IN ('user', 'database user') THEN 'ROLE CURRENT_USER IN ' END, current_database())
            FROM pg_settings, LATERAL (
              SELECT string_agg(quote_ident(s), ', ') FROM unnest(ARRAY[{schemas}]::text[]) s
              WHERE s NOT IN ('public', 'pg_catalog') AND NOT EXISTS (
                SELECT FROM unnest(string_to_array(setting, ',')) part WHERE trim(part) IN (quote_ident(s), '"' || s || '"'))) m (missing)
            WHERE name = 'search_path' AND missing IS NOT NULL \\gexec
            """;

    /**
     * A dump has the rows of a partitioned table's partitions, but not those of another table's
     * children.
     */
    private static String count(String table) {
        return """
        SELECT CASE WHEN EXISTS (SELECT FROM pg_extension WHERE c.oid = ANY (extconfig)) THEN %3$s
                    WHEN relkind = 'p' THEN (SELECT count(*) FROM %1$s) ELSE (SELECT count(*) FROM ONLY %1$s) END
        FROM pg_class c WHERE oid = '%2$s'::regclass;
        """
                .formatted(table, table.replace("'", "''"), NOT_COUNTED);
    }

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
    public void dumpTo(OutputStream out) throws IOException, InterruptedException {
        ClientGroup.run(
                group -> group.copy(command(program("pg_dump"), PORTABLE, connection()), out));
    }

    @Override
    public void dump(
            ImportSource.Server source, boolean withRows, ClientGroup group, OutputStream out)
            throws IOException, InterruptedException {
        List<String> options = new ArrayList<>(PORTABLE);
        options.addAll(List.of("--no-password", "--encoding=UTF8"));
        if (!withRows) {
            options.add("--schema-only");
        }
        group.copy(command(newest("pg_dump"), options, source), out);
    }

    @Override
    public long examine(ImportSource.Server source) throws IOException, InterruptedException {
        List<String> lines =
                ClientProcess.lines(
                        command(newest("psql"), BATCH, source),
                        "SHOW server_version; SELECT pg_database_size(current_database());");
        ServerVersion server = version(lines);
        ServerVersion program =
                version(
                        ClientProcess.lines(
                                command(newest("pg_dump"), List.of("--version"), Map.of()), ""));
        if (!program.includes(server)) {
            throw new IOException(
                    "the source is %s, and this machine has pg_dump of %s\n  install %s-%d, or import a dump in SQL that was made elsewhere"
                            .formatted(server, program, PACKAGE, server.major()));
        }
        return Long.parseLong(lines.getLast());
    }

    private static ServerVersion version(List<String> lines) throws IOException {
        return ServerVersion.ofPostgresql(String.join(" ", lines))
                .orElseThrow(() -> new IOException("cannot determine the version of PostgreSQL"));
    }

    /** Returns the command that converts an archive of pg_dump to SQL, without a connection. */
    ClientCommand unpack() throws IOException {
        List<String> options = new ArrayList<>(PORTABLE);
        options.add("--file=-");
        return command(newest("pg_restore"), options, Map.of());
    }

    @Override
    public ClientCommand load() throws IOException {
        Map<String, String> variables = connection();
        variables.put("PGOPTIONS", "-c client_min_messages=error");
        List<String> options = new ArrayList<>(BATCH);
        options.add("--set=VERBOSITY=terse");
        return command(program("psql"), options, variables);
    }

    @Override
    public String listTables() {
        return """
        SELECT concat_ws('.', nullif(nspname, 'public'), relname) FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
        WHERE relkind IN ('r', 'p') AND nspname !~ '^(pg_|information_schema$)'
          AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')
        ORDER BY 1;
        """;
    }

    /**
     * Adds some schemas to the end of the owner's search path, for its later sessions.
     *
     * @return the new path; nothing if it had them all
     */
    Optional<String> extendSearchPath(Collection<String> schemas)
            throws IOException, InterruptedException {
        String names =
                schemas.stream()
                        .distinct()
                        .map(each -> "'" + each.replace("'", "''") + "'")
                        .collect(Collectors.joining(", "));
        return ClientProcess.lines(load(), EXTEND_SEARCH_PATH.replace("{schemas}", names)).stream()
                .findFirst();
    }

    /**
     * Gives the objects of another database the privileges that their namesakes have in this one.
     */
    void copyPrivilegesTo(SqlClient other) throws IOException, InterruptedException {
        List<String> statements =
                ClientProcess.lines(
                        load(), BundledText.of(PostgresqlClient.class, "privileges.sql"));
        List<String> _ =
                ClientProcess.lines(
                        other.load(),
                        "SET default_transaction_read_only = off;\n"
                                + String.join("\n", statements));
    }

    @Override
    public String countRows(List<String> tables) {
        return tables.stream()
                .map(PostgresqlClient::count)
                .collect(Collectors.joining("", BEGIN_COUNT, "ROLLBACK;\n"));
    }

    private ClientCommand command(
            String program, List<String> arguments, ImportSource.Server source) throws IOException {
        List<String> all = new ArrayList<>(arguments);
        all.add("--dbname=" + source.url());
        return command(program, all, Map.of("PGPASSWORD", source.password()));
    }

    /** Returns the newest version of a program, which can read all older servers and archives. */
    private String newest(String name) throws IOException {
        return ProgramSearch.find(login, List.of(name), ProgramDirectories.all(), PACKAGE);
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
