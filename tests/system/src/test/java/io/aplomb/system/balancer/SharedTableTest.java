package io.aplomb.system.balancer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.aplomb.system.DocumentedFile;
import io.aplomb.system.RunsConcurrently;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that Aplomb and HAProxy share a stick table, using the documented configuration. */
@Timeout(240)
@SystemTest
@RunsConcurrently
class SharedTableTest {
    private static final String PAGE = "docs/guides/load-balancer.md";
    private static final String NAME = "lb1 and lb2: /etc/haproxy/haproxy.cfg";
    private static final int LIMIT_S = 60;
    private static final int PROBE_MS = 50;

    /**
     * HAProxy serves its tables only after it has tried to learn from its peers, 5 s after startup.
     * Its two lowest flag bits indicate that.
     */
    private static final Pattern RESYNC_FINISHED =
            Pattern.compile("disabled=0 flags=0x[0-9a-f]*[37bf] ");

    @TempDir private Path directory;

    private final int haproxyPort = Ports.free();
    private final int aplombPort = Ports.free();
    private final int haproxyPeer = Ports.free();
    private final int aplombPeer = Ports.free();

    private final ScriptedServer web1 = ScriptedServer.answering(answer("web1"));
    private final ScriptedServer web2 = ScriptedServer.answering(answer("web2"));
    private @Nullable Process haproxy;

    @AfterEach
    void stop() throws IOException {
        if (haproxy != null) {
            haproxy.destroyForcibly();
        }
        web1.close();
        web2.close();
    }

    @Test
    void client_keepsItsServer_whicheverMachineItComesTo() throws Exception {
        startHaproxy(of("lb1", haproxyPort));
        assertThat(get(haproxyPort, "anna")).isEqualTo("web1");
        assertThat(get(haproxyPort, "boris")).isEqualTo("web2");
        try (RunningProxy _ = RunningProxy.serving(directory, of("lb2", aplombPort), aplombPort)) {
            followEachOther();
            running().destroyForcibly().waitFor();
            startHaproxy(of("lb1", haproxyPort));
            awaitEntries("lb1", 5);
            assertThat(get(haproxyPort, "dora")).as("learnt again").isEqualTo("web2");
        }
    }

    @Test
    void haproxyThatStops_givesItsTableToTheAplombBesideIt() throws Exception {
        startHaproxy(of("lb1", haproxyPort));
        assertThat(get(haproxyPort, "anna")).isEqualTo("web1");
        assertThat(get(haproxyPort, "boris")).isEqualTo("web2");
        String same = of("lb1", haproxyPort).replace("lb1.sock", "next.sock");
        try (RunningProxy _ = RunningProxy.serving(directory, same, haproxyPort)) {
            awaitEntries("next", 0);
            await("lb1", "show peers", RESYNC_FINISHED);
            signalUsr1(running());
            assertThat(running().waitFor(LIMIT_S, TimeUnit.SECONDS)).isTrue();
            awaitEntries("next", 2);
            assertThat(get(haproxyPort, "boris")).isEqualTo("web2");
        }
    }

    private static void signalUsr1(Process process) throws IOException, InterruptedException {
        String pid = Long.toString(process.pid());
        assertThat(new ProcessBuilder("kill", "-USR1", pid).start().waitFor()).isZero();
    }

    private void followEachOther() throws Exception {
        awaitEntries("lb2", 2);
        assertThat(get(aplombPort, "boris")).as("from before it began").isEqualTo("web2");
        assertThat(get(aplombPort, "carla")).isEqualTo("web1");
        assertThat(get(aplombPort, "dora")).isEqualTo("web2");
        awaitEntries("lb1", 4);
        assertThat(get(haproxyPort, "dora")).as("known from Aplomb").isEqualTo("web2");
        String server = get(haproxyPort, "emil");
        awaitEntries("lb2", 5);
        assertThat(get(aplombPort, "emil")).as("known from HAProxy").isEqualTo(server);
    }

    private Process running() {
        return Objects.requireNonNull(haproxy);
    }

    private void startHaproxy(String text) throws IOException, InterruptedException {
        Path file = Files.writeString(directory.resolve("lb1.cfg"), text);
        haproxy =
                new ProcessBuilder(
                                RequiredTool.path("haproxy").toString(),
                                "-db",
                                "-f",
                                file.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("lb1.log").toFile())
                        .start();
        await("lb1", "show table app", Pattern.compile("used:"));
    }

    /** Returns the documented configuration, adapted for peers on one machine. */
    private String of(String machine, int port) throws IOException {
        return "global\n    localpeer %s\n    stats socket %s level admin\n"
                        .formatted(machine, socket(machine))
                + DocumentedFile.text(PAGE, NAME)
                        .replace(":8080", "127.0.0.1:" + port)
                        .replace("192.0.2.11:10000", "127.0.0.1:" + haproxyPeer)
                        .replace("192.0.2.12:10000", "127.0.0.1:" + aplombPeer)
                        .replace("192.0.2.1:80", "127.0.0.1:" + web1.port())
                        .replace("192.0.2.2:80", "127.0.0.1:" + web2.port());
    }

    private Path socket(String machine) {
        return directory.resolve(machine + ".sock");
    }

    private static String answer(String server) {
        return "HTTP/1.1 200 OK\r\nContent-Length: 4\r\nConnection: close\r\n\r\n" + server;
    }

    private static String get(int port, String session) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request =
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/"))
                            .header("Cookie", "JSESSIONID=" + session)
                            .build();
            return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
        }
    }

    private void awaitEntries(String machine, int count) throws InterruptedException {
        await(machine, "show table app", Pattern.compile("used:" + count));
    }

    private void await(String machine, String command, Pattern expected)
            throws InterruptedException {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_S);
        while (!expected.matcher(answer(machine, command)).find()) {
            if (System.nanoTime() > deadlineNs) {
                fail("%s never said %s%n%s", machine, expected, answer(machine, "show peers"));
            }
            // Pause, returning early only if the process exits.
            running().waitFor(PROBE_MS, TimeUnit.MILLISECONDS);
        }
    }

    /** Returns a peer's response to a command, tolerating that it may not be up yet. */
    private String answer(String machine, String command) {
        try {
            return send(machine, command);
        } catch (IOException notRunning) {
            return notRunning.toString();
        }
    }

    private String send(String machine, String command) throws IOException {
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.connect(UnixDomainSocketAddress.of(socket(machine)));
            channel.write(ByteBuffer.wrap((command + "\n").getBytes(StandardCharsets.US_ASCII)));
            byte[] answer = Channels.newInputStream(channel).readAllBytes();
            return new String(answer, StandardCharsets.US_ASCII);
        }
    }
}
