package io.aplomb.system.balancer;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.system.Launcher;
import io.aplomb.testkit.RequiredTool;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Test fixture that runs {@code aplomb proxy} as a separate process, with a configuration written
 * to a directory.
 */
public final class RunningProxy implements Closeable {
    private static final int LIMIT_S = 60;
    private static final int PROBE_MS = 50;

    private final Process process;
    private final Path configuration;
    private final Path log;

    private RunningProxy(Process process, Path configuration, Path log) {
        this.process = process;
        this.configuration = configuration;
        this.log = log;
    }

    /** Starts the real HAProxy instead, for comparison. */
    public static RunningProxy haproxy(Path directory, String text, int port)
            throws IOException, InterruptedException {
        return serving(
                List.of(RequiredTool.path("haproxy").toString()), directory, text, port, Map.of());
    }

    /** Starts the proxy and waits until the port accepts connections. */
    public static RunningProxy serving(Path directory, String text, int port)
            throws IOException, InterruptedException {
        return serving(directory, text, port, Map.of());
    }

    /** Starts the proxy with additional environment variables. */
    public static RunningProxy serving(
            Path directory, String text, int port, Map<String, String> environment)
            throws IOException, InterruptedException {
        return serving(
                List.of(Launcher.built().toString(), "proxy"), directory, text, port, environment);
    }

    private static RunningProxy serving(
            List<String> program,
            Path directory,
            String text,
            int port,
            Map<String, String> environment)
            throws IOException, InterruptedException {
        Path configuration = Files.writeString(directory.resolve("haproxy.cfg"), text);
        Path log = directory.resolve("proxy.log");
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of("-db", "-f", configuration.toString()));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().putAll(environment);
        RunningProxy proxy = new RunningProxy(builder.start(), configuration, log);
        try {
            proxy.awaitPort(port);
        } catch (AssertionError | IOException | InterruptedException failure) {
            proxy.close();
            throw failure;
        }
        return proxy;
    }

    public Process process() {
        return process;
    }

    public void rewrite(String text) throws IOException {
        Files.writeString(configuration, text);
    }

    public String log() throws IOException {
        return Files.readString(log);
    }

    /** Waits until the log contains the text. */
    public void awaitLog(String text) throws IOException, InterruptedException {
        await("its log never contained " + text, () -> log().contains(text));
    }

    /** Waits until the port refuses connections. */
    public void awaitRefusal(int port) throws IOException, InterruptedException {
        await("it kept accepting connections", () -> !accepts(port));
    }

    /** Sends a signal by its short name. */
    public void signal(String name) throws IOException, InterruptedException {
        int exit =
                new ProcessBuilder("kill", "-" + name, Long.toString(process.pid()))
                        .start()
                        .waitFor();
        assertThat(exit).isZero();
    }

    private void awaitPort(int port) throws IOException, InterruptedException {
        await(
                "it did not start",
                () -> {
                    assertThat(process.isAlive()).as(log()).isTrue();
                    return accepts(port);
                });
    }

    private void await(String failureMessage, Probe probe)
            throws IOException, InterruptedException {
        long deadlineNs = System.nanoTime() + SECONDS.toNanos(LIMIT_S);
        while (!probe.holds()) {
            if (System.nanoTime() > deadlineNs) {
                throw new AssertionError("the proxy: " + failureMessage + "\n" + log());
            }
            // Pause, returning early only if the process exits.
            process.waitFor(PROBE_MS, MILLISECONDS);
        }
    }

    private interface Probe {
        boolean holds() throws IOException;
    }

    private static boolean accepts(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().orTimeout(LIMIT_S, SECONDS).join();
    }
}
