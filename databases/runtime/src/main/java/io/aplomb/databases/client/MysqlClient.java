package io.aplomb.databases.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The programs mariadb and mariadb-dump, or mysql and mysqldump. */
record MysqlClient(Login login) implements SqlClient {
    private static final String LARGE_PACKETS = "--max-allowed-packet=1G";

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
    public ClientCommand dump() throws IOException {
        return dump(connection(), login.database(), login.password());
    }

    private ClientCommand dump(List<String> connection, String database, String password)
            throws IOException {
        List<String> options = new ArrayList<>(connection);
        options.addAll(
                List.of(
                        "--single-transaction",
                        "--routines",
                        "--events",
                        "--hex-blob",
                        "--no-tablespaces",
                        LARGE_PACKETS));
        if (!isMariadb()) {
            // These need privileges that the owner of a database lacks.
            options.addAll(List.of("--set-gtid-purged=OFF", "--column-statistics=0"));
        }
        options.addAll(List.of("--", database));
        return command(program(isMariadb() ? "mariadb-dump" : "mysqldump"), options, password);
    }

    /** Returns the options of a login. The certificates of the members are self-signed. */
    private List<String> connection() {
        List<String> options =
                address(login.server().address(), login.server().port(), login.user());
        options.addAll(
                isMariadb()
                        ? List.of("--ssl", "--skip-ssl-verify-server-cert")
                        : List.of("--ssl-mode=REQUIRED"));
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
        return program(isMariadb() ? "mariadb" : "mysql");
    }

    private String program(String name) throws IOException {
        return ProgramSearch.find(
                login,
                List.of(name),
                ProgramSearch.searchPath(),
                isMariadb() ? "mariadb-client" : "mysql-client");
    }

    private boolean isMariadb() {
        return login.engine().isMariadb();
    }
}
