package io.aplomb.system.platform;

import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.agent.BatchProgram;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.LogFiles;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The compiled programs of one application, run on this computer without a cluster. The releases
 * and the shared files are in a temporary directory.
 */
final class LocalApplication {
    /** The value of every secret. */
    static final String SECRET = "first line\nsecond $line";

    private final Path directory;
    private final int port;
    private final Desired desired;
    private final List<BatchProgram> started = new ArrayList<>();

    /** Compiles an application with some keys. It has a database and shared files. */
    LocalApplication(Path directory, String keys) throws IOException {
        this(directory, "address: 127.0.0.100", keys);
    }

    /** Compiles an application behind an entry that has some keys. */
    LocalApplication(Path directory, String entry, String keys) throws IOException {
        this(
                directory,
                entry,
                "on: n1, " + keys,
                """
                database: {engine: postgresql, on: [n1, n2]}
                files: {on: [n1, n2, n3], disk: /disk, mount: %s/shared}
                """
                        .formatted(directory));
    }

    /** Compiles an application whose keys name its machines, with any other sections. */
    LocalApplication(Path directory, String entry, String keys, String sections)
            throws IOException {
        this.directory = directory;
        this.port = Ports.free();
        String yaml =
                """
                name: local
                machines: {n1: 127.0.0.1, n2: 127.0.0.2, n3: 127.0.0.3}
                entry: {%s}
                applications:
                  web: {port: %d, %s}
                %s
                """
                        .formatted(entry, port, keys, sections);
        Source source =
                Source.read(Files.writeString(directory.resolve("platform.yaml"), yaml).toString());
        this.desired = source.compile(source.contents().main());
    }

    int port() {
        return port;
    }

    Desired desired() {
        return desired;
    }

    /** Returns a text with the temporary directory in the place of that of the releases. */
    String relocated(String text) {
        return text.replace(Artifact.RELEASES, directory + "/releases");
    }

    /** Starts a program with the parameters of {@code aplomb:Process}. */
    BatchProgram start(String name, Map<String, String> parameters) throws Exception {
        Map<String, String> local = new HashMap<>(parameters);
        local.replaceAll((_, value) -> relocated(value));
        local.put("log", directory.resolve(name + ".log").toString());
        BatchProgram program =
                new BatchProgram(AgentPaths.of("n1", directory.resolve("state")), name, local);
        started.add(program);
        program.start(_ -> SECRET, Duration.ofMinutes(5), () -> {});
        return program;
    }

    /** Runs a program to its end, and returns its output followed by its failure, if any. */
    String run(String name, Map<String, String> parameters) throws Exception {
        BatchProgram program = start(name, parameters);
        Polling.await("the end of " + name, () -> !program.isRunning(), () -> log(name));
        program.stop();
        return log(name) + program.failure().orElse("");
    }

    /** Starts the instance, and waits until it answers. */
    BatchProgram startServer() throws Exception {
        BatchProgram server =
                start("server", desired.instances().getFirst().definition().parameters());
        Polling.await(
                "the server", () -> !server.isRunning() || isListening(), () -> log("server"));
        if (!server.isRunning()) {
            throw new AssertionError(log("server"));
        }
        return server;
    }

    /**
     * Writes the generated haproxy.cfg with a port of the loopback address, and returns its path.
     */
    Path writeEntry(int entryPort) throws IOException {
        String text =
                desired.file("n1", Desired.HAPROXY)
                        .replace(desired.databaseRoute(), "")
                        .replaceAll("(?m)^listen valkey.*\\n( .*\\n)*", "")
                        .replace("bind :80", "bind 127.0.0.1:" + entryPort)
                        .replace(LogFiles.ACCESS, directory + "/access");
        return Files.writeString(directory.resolve("haproxy.cfg"), text);
    }

    boolean isListening() {
        try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    /** Requests a target exactly as it is written, and returns the response with its head. */
    String get(String target, String... fields) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            StringBuilder head =
                    new StringBuilder(
                            "GET %s HTTP/1.0\r\nHost: www.example.org\r\n".formatted(target));
            List.of(fields).forEach(each -> head.append(each).append("\r\n"));
            socket.getOutputStream().write((head + "\r\n").getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    String log(String name) {
        try {
            return Files.readString(directory.resolve(name + ".log"));
        } catch (IOException unreadable) {
            return unreadable.toString();
        }
    }

    void stopAll() throws Exception {
        for (BatchProgram each : started) {
            each.stop();
        }
    }
}
