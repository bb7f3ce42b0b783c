package io.aplomb.monitoring.probe;

import io.aplomb.host.probe.Endpoint;
import io.aplomb.monitoring.probe.ParallelHostCheck.UnexpectedResponseException;
import io.aplomb.monitoring.probe.Probe.InvalidArgumentsException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Database monitors. Without a user, they only check that the server accepts connections. With a
 * user, they log in and run a query through a JDBC driver ({@link JdbcQuery}).
 */
final class DatabaseProbes {

    private static final int MYSQL = 3306;
    private static final int POSTGRESQL = 5432;
    private static final int MAX_GREETING_BYTES = 8192;
    private static final int REFUSED = 0xff;
    private static final int PROTOCOL_3 = 196_608;
    private static final Set<String> VALUE_OPTIONS =
            Set.of("mode", "port", "username", "password", "database", "timeout", "query");

    /**
     * SQLSTATE classes of errors that show that the server is up but rejects the user or database.
     */
    private static final List<String> ALIVE = List.of("28", "3D");

    private DatabaseProbes() {}

    /**
     * Creates {@code msql-mysql.monitor --mode mysql [--port n] [--username u --password p
     * --database d] [--timeout seconds]}. {@code --query} is an extension.
     */
    static Probe mysql(List<String> arguments) throws InvalidArgumentsException {
        ProbeArguments options = ProbeArguments.of(arguments, VALUE_OPTIONS, Set.of());
        if (!options.text("mode").orElse("mysql").equalsIgnoreCase("mysql")) {
            throw new InvalidArgumentsException("only --mode mysql is supported");
        }
        int port = options.port("port", MYSQL);
        int timeoutMs = options.timeoutMs("timeout", 60);
        Optional<JdbcQuery> driver = JdbcQuery.of("mariadb", options, port, timeoutMs);
        return hosts ->
                ParallelHostCheck.check(
                        hosts,
                        host ->
                                driver.isPresent()
                                        ? driver.get().run(host)
                                        : mysql(host, port, timeoutMs));
    }

    /** Reads the server's greeting, which contains its version or an error. */
    private static String mysql(String host, int port, int timeoutMs) throws IOException {
        try (Socket socket = Endpoint.of(host, port, timeoutMs).connect()) {
            InputStream in = socket.getInputStream();
            byte[] head = ProbeSockets.readFully(in, 4);
            int length = (head[0] & 0xff) | (head[1] & 0xff) << 8 | (head[2] & 0xff) << 16;
            if (length < 2 || length > MAX_GREETING_BYTES) {
                throw new UnexpectedResponseException("not a MySQL or MariaDB server");
            }
            byte[] greeting = ProbeSockets.readFully(in, length);
            if ((greeting[0] & 0xff) == REFUSED) {
                String text = new String(greeting, 3, greeting.length - 3, StandardCharsets.UTF_8);
                throw new UnexpectedResponseException(text);
            }
            int end = 1;
            while (end < greeting.length && greeting[end] != 0) {
                end++;
            }
            return "version " + new String(greeting, 1, end - 1, StandardCharsets.UTF_8);
        }
    }

    /** Creates {@code postgresql.monitor}, which has the same options as the MySQL monitor. */
    static Probe postgresql(List<String> arguments) throws InvalidArgumentsException {
        ProbeArguments options = ProbeArguments.of(arguments, VALUE_OPTIONS, Set.of());
        int port = options.port("port", POSTGRESQL);
        int timeoutMs = options.timeoutMs("timeout", 60);
        Optional<JdbcQuery> driver = JdbcQuery.of("postgresql", options, port, timeoutMs);
        return hosts ->
                ParallelHostCheck.check(
                        hosts,
                        host ->
                                driver.isPresent()
                                        ? driver.get().run(host)
                                        : postgresql(host, port, timeoutMs));
    }

    /** Sends a startup message and checks the response, as pg_isready(1) does. */
    private static String postgresql(String host, int port, int timeoutMs) throws IOException {
        byte[] arguments =
                "user\0aplomb\0database\0postgres\0\0".getBytes(StandardCharsets.US_ASCII);
        ByteBuffer startup = ByteBuffer.allocate(8 + arguments.length);
        startup.putInt(startup.capacity()).putInt(PROTOCOL_3).put(arguments);
        try (Socket socket = Endpoint.of(host, port, timeoutMs).connect()) {
            socket.getOutputStream().write(startup.array());
            InputStream in = socket.getInputStream();
            int kind = in.read();
            if (kind == 'R') {
                return "accepting connections";
            }
            if (kind != 'E') {
                throw new UnexpectedResponseException("not a PostgreSQL server");
            }
            int length = ByteBuffer.wrap(ProbeSockets.readFully(in, 4)).getInt() - 4;
            if (length < 1 || length > MAX_GREETING_BYTES) {
                throw new UnexpectedResponseException("not a PostgreSQL server");
            }
            String error = new String(ProbeSockets.readFully(in, length), StandardCharsets.UTF_8);
            String state = field(error, 'C');
            if (ALIVE.stream().noneMatch(state::startsWith)) {
                throw new UnexpectedResponseException(field(error, 'M'));
            }
            return "accepting connections";
        }
    }

    /**
     * Returns a field of an ErrorResponse, where each field is a type letter and a NUL-terminated
     * string.
     */
    private static String field(String error, char letter) {
        for (String each : error.split("\0", -1)) {
            if (!each.isEmpty() && each.charAt(0) == letter) {
                return each.substring(1);
            }
        }
        return "";
    }
}
