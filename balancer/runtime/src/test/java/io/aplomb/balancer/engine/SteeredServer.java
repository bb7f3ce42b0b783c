package io.aplomb.balancer.engine;

import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.base.Check;
import io.aplomb.testkit.Patience;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import java.util.List;

/** A load balancer with one frontend, and short ways to steer and ask it, for tests. */
final class SteeredServer implements AutoCloseable {
    private final int port = Ports.free();
    private final String global;
    private final ServerUnderTest proxy;

    /** Requests go to the backend their path names, else to {@code be}, whose lines these are. */
    SteeredServer(String backend) throws ServerStartException {
        this("maxconn 100", backend);
    }

    SteeredServer(String global, String backend) throws ServerStartException {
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

    /** A server that answers each request with its name. */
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

    /** A column of {@code show stat} for a server of {@code be}; empty when there is none. */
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
        Patience.await(
                name + " has " + column + " " + value,
                () -> stat(name, column).equals(value),
                () -> command("show stat"));
    }

    @Override
    public void close() {
        proxy.close();
    }
}
