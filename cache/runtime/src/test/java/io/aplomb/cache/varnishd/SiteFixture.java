package io.aplomb.cache.varnishd;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.RequiredTool;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files and servers behind a site: two HTTP servers and PHP-FPM. Each answers with the request
 * that it received. A request field X-App-Reply, X-Other-Reply or X-Php-Reply gives the status and
 * fields of the response, separated by semicolons; the value {@code close} gets no response.
 */
final class SiteFixture implements AutoCloseable {
    private static final Pattern INCLUDE = Pattern.compile("include ([\\w./-]+);");
    private static final FileTime MODIFIED = FileTime.from(Instant.parse("2020-01-02T03:04:05Z"));

    private static final String SCRIPT =
            """
            <?php
            $reply = explode('; ', $_SERVER['HTTP_X_PHP_REPLY'] ?? '200');
            foreach (array_slice($reply, 1) as $field) header($field);
            http_response_code((int) $reply[0]);
            header('X-Powered-By: PHP');
            ksort($_SERVER);
            foreach ($_SERVER as $name => $value) {
                if (!preg_match('/^(REMOTE_PORT|REQUEST_TIME.*|HTTP_CONNECTION|SERVER_SOFTWARE|arg.)$/', $name)) {
                    echo "$name=$value\\n";
                }
            }
            echo file_get_contents('php://input');
            """;

    private final Path directory;
    private final Map<String, String> names = new HashMap<>();
    private final List<HttpServer> servers = new ArrayList<>();
    private final Queue<String> received = new ConcurrentLinkedQueue<>();
    private final Process php;

    SiteFixture(Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        Path socket = directory.resolve("php.sock");
        Path pool =
                Files.writeString(
                        directory.resolve("fpm.conf"),
                        "[global]\nerror_log=%s/fpm.log\n[www]\nlisten=%s\npm=static\npm.max_children=2\n"
                                .formatted(directory, socket));
        // Debian names the program after the version, as it does php8.2.
        String fpm =
                String.valueOf(RequiredTool.path("php").toRealPath().getFileName())
                        .replace("php", "php-fpm");
        php =
                new ProcessBuilder(RequiredTool.path(fpm).toString(), "-nFRy", pool.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("fpm.out").toFile())
                        .start();
        names.put("PHP", socket.toString());
        names.put("APP", serve("App"));
        names.put("OTHER", serve("Other"));
        names.put("DEAD", "127.0.0.1:" + Ports.free());
        Path certificate = directory.resolve("site.pem");
        try (InputStream pem =
                Objects.requireNonNull(getClass().getResourceAsStream("/nginx-site.pem"))) {
            Files.copy(pem, certificate);
        }
        names.put("CERTIFICATE", certificate.toString());
        names.put("KEY", certificate.toString());
        names.put(
                "USERS",
                Files.writeString(directory.resolve("users"), "ann:{PLAIN}pw\n").toString());
        for (int tries = 0; tries < 1_500 && !Files.exists(socket); tries++) {
            if (php.waitFor(20, TimeUnit.MILLISECONDS)) {
                throw new IOException(Files.readString(directory.resolve("fpm.out")));
            }
        }
    }

    private String serve(String name) throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> respond(name, exchange));
        server.start();
        servers.add(server);
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    private void respond(String name, HttpExchange exchange) throws IOException {
        try (exchange) {
            Map<String, List<String>> fields = new TreeMap<>(exchange.getRequestHeaders());
            fields.remove("Connection");
            fields.remove("Proxy-connection");
            String seen =
                    "%s got %s %s %s and %d bytes\n"
                            .formatted(
                                    name,
                                    exchange.getRequestMethod(),
                                    exchange.getRequestURI(),
                                    fields,
                                    exchange.getRequestBody().readAllBytes().length);
            received.add(seen);
            List<String> reply =
                    List.of(
                            fields.getOrDefault(
                                            "X-" + name.toLowerCase(Locale.ROOT) + "-reply",
                                            List.of("200"))
                                    .getFirst()
                                    .split("; "));
            if (reply.getFirst().equals("close")) {
                return;
            }
            for (String field : reply.subList(1, reply.size())) {
                int colon = field.indexOf(": ");
                exchange.getResponseHeaders()
                        .add(field.substring(0, colon), field.substring(colon + 2));
            }
            // HttpServer closes the connection without announcing it (RFC 9112, section 9.6).
            // nginx would reuse the connection, and sometimes answer the next POST with 502.
            if ("close".equalsIgnoreCase(exchange.getRequestHeaders().getFirst("Connection"))) {
                exchange.getResponseHeaders().set("Connection", "close");
            }
            byte[] body = (name + "\n").getBytes(StandardCharsets.UTF_8);
            boolean headOnly = exchange.getRequestMethod().equals("HEAD");
            exchange.sendResponseHeaders(
                    Integer.parseInt(reply.getFirst()), headOnly ? -1 : body.length);
            exchange.getResponseBody().write(headOnly ? new byte[0] : body);
        }
    }

    /** Returns the requests that the HTTP servers received since the last call. */
    String takeReceived() {
        StringBuilder all = new StringBuilder();
        for (String each = received.poll(); each != null; each = received.poll()) {
            all.append(each);
        }
        return all.toString();
    }

    /**
     * Creates the files that a site names in its {@code #f} lines, and returns the site with its
     * includes, paths and servers filled in. {@code NAME*N} is a file of N lines.
     */
    String prepare(String site) throws IOException {
        Path root = Files.createTempDirectory(directory, "root");
        for (String line : site.lines().filter(each -> each.startsWith("#f ")).toList()) {
            for (String entry : line.substring(3).split(" ", -1)) {
                create(root, entry);
            }
        }
        String text = withIncludes(site).replace("@ROOT@", root.toString());
        for (Map.Entry<String, String> each : names.entrySet()) {
            text = text.replace("@" + each.getKey() + "@", each.getValue());
        }
        return text;
    }

    private static void create(Path root, String entry) throws IOException {
        List<String> parts = List.of(entry.split("\\*", -1));
        Path file = root.resolve(parts.getFirst());
        Files.createDirectories(file.getParent());
        StringBuilder text = new StringBuilder();
        for (int i = parts.size() > 1 ? Integer.parseInt(parts.getLast()) : 20; i > 0; i--) {
            text.append(i).append(' ').append(parts.getFirst()).append('\n');
        }
        try (OutputStream out = Files.newOutputStream(file);
                OutputStream coded =
                        entry.endsWith(".gz") ? new java.util.zip.GZIPOutputStream(out) : out) {
            coded.write(
                    (entry.endsWith(".php") ? SCRIPT : text.toString())
                            .getBytes(StandardCharsets.UTF_8));
        }
        Files.setLastModifiedTime(file, MODIFIED);
    }

    /** Replaces each include with the file of Debian's package. */
    private static String withIncludes(String text) throws IOException {
        StringBuilder all = new StringBuilder();
        Matcher include = INCLUDE.matcher(text);
        while (include.find()) {
            String included = Files.readString(Path.of("/etc/nginx").resolve(include.group(1)));
            include.appendReplacement(all, Matcher.quoteReplacement(withIncludes(included)));
        }
        return include.appendTail(all).toString();
    }

    @Override
    public void close() {
        servers.forEach(server -> server.stop(0));
        php.destroy();
        php.onExit().join();
    }
}
