package io.aplomb.balancer.engine;

import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.base.Check;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import java.util.List;

/** Test fixture for a load balancer with one frontend, with shortcuts for commands and requests. */
final class ControlledServer implements AutoCloseable {
    private final int port = Ports.free();
    private final String global;
    private final ServerUnderTest proxy;

    /**
     * Starts it with the given lines for backend {@code be}. Requests go to the backend named in
     * their path, or else to {@code be}.
     */
    ControlledServer(String backend) throws ServerStartException {
        this("maxconn 100", backend);
    }

    ControlledServer(String global, String backend) throws ServerStartException {
        this.global = global;
        this.proxy = ServerUnderTest.start(text(backend));
    }

    private String text(String backend) {
        return ServerUnderTest.global(global)
                + """
                frontend fe
                    bind 127.0.0.1:%d
                    monitor-uri /alive
                    monitor fail if { stopping }
                    use_backend %%[path,word(1,/)]
                    default_backend be
                backend be
                %s
                """
                        .formatted(port, backend);
    }

    /** Starts a server that responds to every request with its name. */
    static ScriptedServer origin(String name) {
        return ScriptedServer.answering(response(name));
    }

    static String response(String body) {
        return "HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%s".formatted(body.length(), body);
    }

    static String address(ScriptedServer server) {
        return "127.0.0.1:" + server.port();
    }

    ProxyServer server() {
        return proxy.server();
    }

    void reload(String backend) throws ServerStartException {
        proxy.reload(text(backend));
    }

    String command(String line) {
        return server().command(line);
    }

    BackendRuntime backend() {
        return Check.present(server().engine().proxies().backend("be"), "be");
    }

    Wire send(String path) {
        return ScriptedClient.connect(port).send("GET " + path + " HTTP/1.1\r\nHost: h\r\n\r\n");
    }

    String get(String path) {
        try (Wire client = send(path)) {
            return client.readMessage();
        }
    }

    /** Returns a {@code show stat} column for a server of {@code be}, or an empty string. */
    String stat(String name, String column) {
        List<String> lines = command("show stat").lines().toList();
        int index = List.of(lines.getFirst().split(",", -1)).indexOf(column);
        return lines.stream()
                .filter(line -> line.startsWith("be," + name + ","))
                .map(line -> line.split(",", -1)[index])
                .findFirst()
                .orElse("");
    }

    void awaitStat(String name, String column, String value) throws Exception {
        Polling.await(
                name + " has " + column + " " + value,
                () -> stat(name, column).equals(value),
                () -> command("show stat"));
    }

    @Override
    public void close() {
        proxy.close();
    }
}
