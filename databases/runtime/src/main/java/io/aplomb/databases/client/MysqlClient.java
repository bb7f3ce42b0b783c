package io.aplomb.databases.client;

import io.aplomb.databases.dump.RowDump;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** The programs mariadb and mariadb-dump, or mysql and mysqldump. */
record MysqlClient(Login login) implements SqlClient {
    private static final String LARGE_PACKETS = "--max-allowed-packet=1G";
    private static final String MARK_OF_THE_END = "-- Dump completed";

    @Override
    public ClientCommand shell(boolean readOnly, List<String> arguments) throws IOException {
        List<String> options = connection();
        options.add("--database=" + login.database());
        if (readOnly) {
            options.add("--init-command=SET SESSION TRANSACTION READ ONLY");
        }
        options.addAll(arguments);
        return command(client(), options, login.password());
    }

    @Override
    public void dumpTo(OutputStream out) throws IOException, InterruptedException {
        Origin own = new Origin(connection(), login.database(), login.password());
        ClientGroup.run(group -> dump(own, true, group, out));
    }

    @Override
    public void dump(
            ImportSource.Server source, boolean withRows, ClientGroup group, OutputStream out)
            throws IOException, InterruptedException {
        String database = source.url().getPath().substring(1);
        dump(
                new Origin(connection(source.url()), database, source.password()),
                withRows,
                group,
                out);
    }

    @Override
    public long examine(ImportSource.Server source) throws IOException, InterruptedException {
        List<String> options = connection(source.url());
        options.addAll(
                List.of(
                        "--connect-timeout=15",
                        "--skip-column-names",
                        "--database=" + source.url().getPath().substring(1)));
        String query =
                "SELECT COALESCE(SUM(data_length + index_length), 0) FROM information_schema.tables WHERE table_schema = DATABASE();";
        return Long.parseLong(
                String.join(
                        "",
                        ClientProcess.lines(command(client(), options, source.password()), query)));
    }

    /** In the binary mode, the client takes no line of its input for one of its own commands. */
    @Override
    public ClientCommand load() throws IOException {
        List<String> options = connection();
        options.addAll(
                List.of(
                        "--binary-mode",
                        "--local-infile=0",
                        "--skip-reconnect",
                        "--skip-column-names",
                        LARGE_PACKETS,
                        "--database=" + login.database()));
        options.addAll(programs().loadOptions);
        return command(client(), options, login.password());
    }

    @Override
    public String listTables() {
        return "SELECT table_name FROM information_schema.tables WHERE table_schema = DATABASE() AND table_type IN ('BASE TABLE', 'SYSTEM VERSIONED') ORDER BY 1;";
    }

    /** InnoDB updates its statistics by itself. */
    @Override
    public String countRows(List<String> tables) {
        return tables.stream()
                .map("SELECT COUNT(*) FROM %s;\n"::formatted)
                .collect(Collectors.joining());
    }

    /**
     * Returns the options for another server. Without {@code ssl-ca}, TLS is used if it is offered.
     */
    private List<String> connection(URI url) throws IOException {
        int port = url.getPort() < 0 ? login.engine().defaultPort() : url.getPort();
        List<String> options =
                address(url.getHost().replaceAll("[\\[\\]]", ""), port, url.getUserInfo());
        String query = Objects.requireNonNullElse(url.getQuery(), "");
        if (query.matches("ssl-ca=/[^&]+")) {
            options.addAll(List.of("--" + query, programs().verifiedTls));
        } else if (!query.isEmpty()) {
            throw new IOException(
                    "the only parameter of such a URL is ssl-ca=/PATH; remove the others");
        } else {
            options.addAll(programs().optionalTls);
        }
        return options;
    }

    /** A database to be dumped, with the options and the password of the connection to it. */
    private record Origin(List<String> connection, String database, String password) {}

    /** Writes the definitions, the rows, and then the objects that must not act on those rows. */
    private void dump(Origin origin, boolean withRows, ClientGroup group, OutputStream out)
            throws IOException, InterruptedException {
        List<String> options = new ArrayList<>(origin.connection());
        options.addAll(RowDump.CLIENT_OPTIONS);
        RowDump rows = group.snapshot(command(client(), options, origin.password()));
        List<RowDump.Table> tables = rows.tables(origin.database());
        for (RowDump.Table table : tables) {
            if (table.history() == RowDump.History.BY_TRANSACTION && rows.hasFormerRows(table)) {
                throw new IOException(
                        "the table %s has a history by transaction, which a dump cannot restore\n  use a backup, or first give up that history with DELETE HISTORY"
                                .formatted(table.name()));
            }
        }
        ByteArrayOutputStream schema = new ByteArrayOutputStream();
        group.copy(definitions(origin, "--routines", "--skip-triggers"), schema);
        // A file that ends here must not appear to be complete.
        int end = schema.toString(StandardCharsets.ISO_8859_1).lastIndexOf(MARK_OF_THE_END);
        if (end < 0) {
            throw new IOException("the dump of the definitions is incomplete");
        }
        out.write(schema.toByteArray(), 0, end);
        if (withRows) {
            rows.write(tables, true, out);
        }
        group.copy(definitions(origin, "--no-create-info", "--triggers", "--events"), out);
    }

    private ClientCommand definitions(Origin origin, String... selection) throws IOException {
        List<String> options = new ArrayList<>(origin.connection());
        options.addAll(
                List.of("--no-data", "--skip-lock-tables", "--no-tablespaces", LARGE_PACKETS));
        options.addAll(List.of(selection));
        options.addAll(programs().dumpOptions);
        options.addAll(List.of("--", origin.database()));
        return command(program(programs().dump), options, origin.password());
    }

    /** Returns the options of a login. The certificates of the members are self-signed. */
    private List<String> connection() {
        if (login.server().address().startsWith("/")) {
            return new ArrayList<>(
                    List.of("--socket=" + login.server().address(), "--user=" + login.user()));
        }
        List<String> options =
                address(login.server().address(), login.server().port(), login.user());
        options.addAll(programs().requiredTls);
        return options;
    }

    private static List<String> address(String host, int port, String user) {
        return new ArrayList<>(
                List.of("--protocol=tcp", "--host=" + host, "--port=" + port, "--user=" + user));
    }

    private ClientCommand command(String program, List<String> options, String password)
            throws IOException {
        List<String> command =
                new ArrayList<>(
                        List.of(program, "--no-defaults", "--default-character-set=utf8mb4"));
        command.addAll(options);
        return ClientCommand.of(
                login, command, Map.of("MYSQL_PWD", password, "MYSQL_HISTFILE", "/dev/null"));
    }

    private String client() throws IOException {
        return program(programs().client);
    }

    private String program(String name) throws IOException {
        return ProgramSearch.find(
                login, List.of(name), ProgramSearch.searchPath(), programs().client + "-client");
    }

    private record Programs(
            String client,
            String dump,
            String verifiedTls,
            List<String> requiredTls,
            List<String> optionalTls,
            List<String> loadOptions,
            List<String> dumpOptions) {}

    private Programs programs() {
        return switch (login.engine().flavor()) {
            case MARIADB -> {
                List<String> tls = List.of("--ssl", "--skip-ssl-verify-server-cert");
                yield new Programs(
                        "mariadb",
                        "mariadb-dump",
                        "--ssl-verify-server-cert",
                        tls,
                        tls,
                        List.of("--skip-print-query-on-error"),
                        List.of());
            }
            case MYSQL ->
                    new Programs(
                            "mysql",
                            "mysqldump",
                            "--ssl-mode=VERIFY_IDENTITY",
                            List.of("--ssl-mode=REQUIRED"),
                            List.of(),
                            List.of(),
                            // These features need privileges that the owner of a database lacks.
                            List.of("--set-gtid-purged=OFF", "--column-statistics=0"));
        };
    }
}
