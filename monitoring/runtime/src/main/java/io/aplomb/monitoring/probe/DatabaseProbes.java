package io.aplomb.monitoring.probe;

import io.aplomb.monitoring.probe.EachHost.WrongAnswerException;
import io.aplomb.monitoring.probe.Probe.WordsException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Database monitors. Without a user, they only check that the server accepts connections. With a user, they log in and run a query through the installed JDBC driver ({@link Drivers}). */
final class DatabaseProbes {

    private static final int MYSQL = 3306;
    private static final int POSTGRESQL = 5432;
    private static final int LARGEST_GREETING = 8192;
    private static final int REFUSED = 0xff;
    private static final int PROTOCOL_3 = 196_608;
    private static final Set<String> VALUED =
            Set.of("mode", "port", "username", "password", "database", "timeout", "query");

    /** SQLSTATE classes of errors that show that the server is up but rejects the user or database. */
    private static final List<String> ALIVE = List.of("28", "3D");

    private DatabaseProbes() {}

    /** Creates {@code msql-mysql.monitor --mode mysql [--port n] [--username u --password p --database d] [--timeout seconds]}. {@code --query} is an extension. */
    static Probe mysql(List<String> words) throws WordsException {
        Words read = Words.of(words, VALUED, Set.of());
        if (!read.text("mode").orElse("mysql").equalsIgnoreCase("mysql")) {
            throw new WordsException("only --mode mysql is supported");
        }
        int port = read.port("port", MYSQL);
        int timeoutMs = read.timeoutMs("timeout", 60);
        Optional<Drivers> driver = Drivers.of("mariadb", read, port, timeoutMs);
        return hosts ->
                EachHost.ask(
                        hosts,
                        host ->
                                driver.isPresent()
                                        ? driver.get().ask(host)
                                        : mysql(host, port, timeoutMs));
    }

    /** Reads the server's greeting, which contains its version or an error. */
    private static String mysql(String host, int port, int timeoutMs) throws IOException {
        try (Socket socket = Lines.connect(host, port, timeoutMs)) {
            InputStream in = socket.getInputStream();
            byte[] head = Lines.octets(in, 4);
            int length = (head[0] & 0xff) | (head[1] & 0xff) << 8 | (head[2] & 0xff) << 16;
            if (length < 2 || length > LARGEST_GREETING) {
                throw new WrongAnswerException("not a MySQL or MariaDB server");
            }
            byte[] greeting = Lines.octets(in, length);
            if ((greeting[0] & 0xff) == REFUSED) {
                String text = new String(greeting, 3, greeting.length - 3, StandardCharsets.UTF_8);
                throw new WrongAnswerException(text);
            }
            int end = 1;
            while (end < greeting.length && greeting[end] != 0) {
                end++;
            }
            return "version " + new String(greeting, 1, end - 1, StandardCharsets.UTF_8);
        }
    }

    /** Creates {@code postgresql.monitor}, which has the same options as the MySQL monitor. */
    static Probe postgresql(List<String> words) throws WordsException {
        Words read = Words.of(words, VALUED, Set.of());
        int port = read.port("port", POSTGRESQL);
        int timeoutMs = read.timeoutMs("timeout", 60);
        Optional<Drivers> driver = Drivers.of("postgresql", read, port, timeoutMs);
        return hosts ->
                EachHost.ask(
                        hosts,
                        host ->
                                driver.isPresent()
                                        ? driver.get().ask(host)
                                        : postgresql(host, port, timeoutMs));
    }

    /** Sends a startup message and checks the response, as pg_isready(1) does. */
    private static String postgresql(String host, int port, int timeoutMs) throws IOException {
        byte[] words = "user\0aplomb\0database\0postgres\0\0".getBytes(StandardCharsets.US_ASCII);
        ByteBuffer startup = ByteBuffer.allocate(8 + words.length);
        startup.putInt(startup.capacity()).putInt(PROTOCOL_3).put(words);
        try (Socket socket = Lines.connect(host, port, timeoutMs)) {
            socket.getOutputStream().write(startup.array());
            InputStream in = socket.getInputStream();
            int kind = in.read();
            if (kind == 'R') {
                return "accepting connections";
            }
            if (kind != 'E') {
                throw new WrongAnswerException("not a PostgreSQL server");
            }
            int length = ByteBuffer.wrap(Lines.octets(in, 4)).getInt() - 4;
            if (length < 1 || length > LARGEST_GREETING) {
                throw new WrongAnswerException("not a PostgreSQL server");
            }
            String error = new String(Lines.octets(in, length), StandardCharsets.UTF_8);
            String state = field(error, 'C');
            if (ALIVE.stream().noneMatch(state::startsWith)) {
                throw new WrongAnswerException(field(error, 'M'));
            }
            return "accepting connections";
        }
    }

    /** Returns a field of an ErrorResponse, where each field is a type letter and a NUL-terminated string. */
    private static String field(String error, char letter) {
        for (String each : error.split("\0", -1)) {
            if (!each.isEmpty() && each.charAt(0) == letter) {
                return each.substring(1);
            }
        }
        return "";
    }
}
