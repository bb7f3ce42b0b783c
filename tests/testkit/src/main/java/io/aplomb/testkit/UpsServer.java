package io.aplomb.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Network UPS Tools' {@code upsd} on 127.0.0.1, with one {@code dummy-ups} driver for each UPS.
 * Needs root. Not thread-safe.
 */
public final class UpsServer implements AutoCloseable {
    private final Path directory;
    private final int port = Ports.free();
    private final List<Process> processes = new ArrayList<>();

    private UpsServer(Path directory) {
        this.directory = directory;
    }

    /**
     * Starts the server with supplies that are on line. Skips the test if it is not installed.
     *
     * @param directory an empty directory with a short path
     */
    public static UpsServer start(Path directory, String... supplies) throws Exception {
        RequiredPrivileges.root();
        Path programs = RequiredTool.unpacked(Path.of("/lib/nut/upsd")).resolveSibling("");
        UpsServer server = new UpsServer(directory);
        try {
            server.configure(supplies);
            for (String ups : supplies) {
                server.launch(programs + "/dummy-ups", "-F", "-u", "root", "-a", ups);
                server.await(
                        "the driver listens",
                        () -> Files.exists(directory.resolve("dummy-ups-" + ups)));
            }
            server.launch(programs + "/upsd", "-F", "-u", "root");
            for (String ups : supplies) {
                server.awaitStatus(ups, "OL");
            }
            return server;
        } catch (Exception | AssertionError failed) {
            server.close();
            throw failed;
        }
    }

    /** Returns the TCP port. */
    public int port() {
        return port;
    }

    /** Changes {@code ups.status}, and waits until the server reports it. */
    public void setStatus(String ups, String status) throws Exception {
        String request =
                "USERNAME test\nPASSWORD test\nSET VAR %s ups.status \"%s\"\n"
                        .formatted(ups, status);
        await("upsd accepts the status", () -> !exchange(request).contains("ERR"));
        awaitStatus(ups, status);
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    private void configure(String... supplies) throws IOException {
        // A stalled test machine must not make the data stale.
        Files.writeString(
                directory.resolve("upsd.conf"), "MAXAGE 600\nLISTEN 127.0.0.1 " + port + "\n");
        Files.writeString(
                directory.resolve("upsd.users"), "[test]\npassword = test\nactions = SET\n");
        StringBuilder drivers = new StringBuilder("pollinterval = 1\n");
        for (String ups : supplies) {
            drivers.append("[%s]\ndriver = dummy-ups\nport = %s.dev\n".formatted(ups, ups));
            Files.writeString(
                    directory.resolve(ups + ".dev"), "ups.status: OL\nbattery.charge: 60\n");
        }
        Files.writeString(directory.resolve("ups.conf"), drivers);
    }

    private void launch(String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        for (String variable : List.of("NUT_CONFPATH", "NUT_STATEPATH", "NUT_ALTPIDPATH")) {
            builder.environment().put(variable, directory.toString());
        }
        processes.add(
                builder.redirectOutput(
                                ProcessBuilder.Redirect.appendTo(directory.resolve("log").toFile()))
                        .start());
    }

    private void awaitStatus(String ups, String status) throws Exception {
        await(
                ups + " is " + status,
                () -> exchange("GET VAR " + ups + " ups.status\n").contains('"' + status + '"'));
    }

    private String exchange(String requests) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) Polling.LIMIT.toMillis());
            socket.getOutputStream()
                    .write((requests + "LOGOUT\n").getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        } catch (IOException notYet) {
            return "ERR " + notYet;
        }
    }

    private void await(String description, Polling.Probe probe) throws Exception {
        Polling.await(description, probe, this::log);
    }

    private String log() {
        try {
            return Files.readString(directory.resolve("log"));
        } catch (IOException unreadable) {
            return unreadable.toString();
        }
    }
}
