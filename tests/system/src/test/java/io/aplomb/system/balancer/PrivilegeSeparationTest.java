package io.aplomb.system.balancer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.linux.PathTrustCheck;
import io.aplomb.linux.Processes;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsConcurrently;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.SystemTest;
import io.aplomb.testkit.Wire;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the master of a proxy with a {@code user}: what it provides and what it refuses. */
@Timeout(300)
@SystemTest
@RunsConcurrently
class PrivilegeSeparationTest {
    private static final int USER = 65_534;
    private static final int OTHERS_ENTER = 01;

    @TempDir private Path directory;
    private final int port = Ports.free();
    private final int tlsPort = Ports.free();
    private final List<ProcessHandle> started = new ArrayList<>();
    private Path closed;
    private Path own;

    @BeforeEach
    void prepareFiles() throws IOException {
        assumeTrue(Processes.getuid() == 0, "needs root");
        assumeTrue(Processes.canSpawnIsolated(), "needs glibc 2.34");
        mode(directory, 0755);
        Path jar = Launcher.built().resolveSibling("app/target/aplomb.jar");
        assumeTrusted(jar);
        for (Path needed : List.of(directory, Path.of(System.getProperty("java.home")))) {
            for (Path part = assumeTrusted(needed); part != null; part = part.getParent()) {
                int mode = (int) Files.getAttribute(part, "unix:mode");
                assumeTrue((mode & OTHERS_ENTER) != 0, part + " is closed to other users");
            }
        }
        closed = mode(Files.createDirectory(directory.resolve("closed")), 0700);
        mode(Files.createDirectory(directory.resolve("conf.d")), 0755);
        own = mode(Files.createDirectory(directory.resolve("own")), 0755);
        Files.setAttribute(own, "unix:uid", USER);
    }

    private static Path assumeTrusted(Path needed) throws IOException {
        try {
            return new PathTrustCheck(USER).resolve(needed);
        } catch (PathTrustCheck.UntrustedPathException breach) {
            return abort(String.valueOf(breach.getMessage()));
        }
    }

    @AfterEach
    void end() {
        started.forEach(ProcessHandle::destroyForcibly);
    }

    @Test
    void worker_withTheJarInADirectoryOfRoot_loadsItsServicesAndResourcesLater() throws Exception {
        Path jar = Launcher.copyJar(closed);
        Path map = secret("closed/a.map", "/ one");
        configure("a", port, map, "");
        Process proxy = start(fromJar(Path.of(System.getProperty("java.home")), jar));

        int relayPort = Ports.free();
        try (ScriptedServer database = ScriptedServer.listening()) {
            configure(
                    "b",
                    Ports.free(),
                    map,
                    """
                    bind 127.0.0.1:%d ssl crt %s
                        http-request deny if { path_reg ^/(?=x) }
                    cache pages
                        total-max-size 1
                    listen database
                        mode tcp
                        bind 127.0.0.1:%d
                        timeout client 1m
                        timeout connect 1m
                        timeout server 1m
                        option pgsql-sessions
                        server s 127.0.0.1:%d
                    """
                            .formatted(
                                    tlsPort,
                                    secret("closed/1.pem", pem("self-pkcs8")),
                                    relayPort,
                                    database.port()));
            assertThat(send("reload")).startsWith("Success=1");
            try (Wire client = ScriptedClient.connect(relayPort)) {
                // The StartupMessage of protocol 3.0, for the user u.
                client.send("\0\0\0\20\0\3\0\0user\0u\0\0");
                assertThat(database.accept().readBytes(16)).asString(UTF_8).contains("user\0u");
            }
        }
        assertThat(proxy.isAlive()).isTrue();
        assertThat(output()).doesNotContain("because of a bug");
    }

    @Test
    void start_withAJavaRuntimeThatTheUserCannotRead_isRefused() throws Exception {
        Path runtime = Files.createDirectory(closed.resolve("jdk"));
        configure("a", port, secret("closed/a.map", "/ one"), "");
        ProcessBuilder builder = fromJar(runtime, Launcher.copyJar(closed));
        builder.command()
                .addAll(
                        0,
                        List.of(
                                "unshare",
                                "--mount",
                                "sh",
                                "-c",
                                "mount --bind \"$0\" \"${1%/bin/java}\" && exec \"$@\" -db",
                                System.getProperty("java.home")));
        Process proxy = builder.redirectOutput(directory.resolve("said").toFile()).start();
        started.add(proxy.toHandle());

        assertThat(proxy.waitFor()).isEqualTo(1);
        assertThat(output()).contains("cannot read the Java runtime in " + runtime);
    }

    /** Like {@link #command}, without the launcher. */
    private ProcessBuilder fromJar(Path javaHome, Path jar) {
        ProcessBuilder builder = command();
        builder.command().removeFirst();
        builder.command().addAll(0, List.of(javaHome + "/bin/java", "-jar", jar.toString()));
        return builder;
    }

    @Test
    void reload_withRootOnlyResources_succeeds() throws Exception {
        Path live = link("closed/live.pem", secret("closed/1.pem", pem("self-pkcs8")));
        Path map = secret("closed/a.map", "/ one");
        Path seen = secret("seen.pem", pem("self-pkcs8"));
        String lines = "bind 127.0.0.1:%d ssl crt %s crt %s".formatted(tlsPort, live, seen);
        configure("a", port, map, lines);
        Process proxy = start();
        ProcessHandle worker = workerOf(proxy);
        String first = serial(live);

        link("closed/live.pem", secret("closed/2.pem", pem("site-pkcs1")));
        secret("closed/a.map", "/ two");
        int low = IntStream.range(700, 1024).filter(Ports::isFree).findFirst().orElseThrow();
        Path more = mode(Files.createDirectory(closed.resolve("more")), 0700);
        Path added = secret("closed/more/new.pem", pem("other-sec1"));
        Path users = mode(Files.writeString(own.resolve("own.pem"), pem("self-pkcs8")), 0644);
        configure(
                "b",
                low,
                map,
                "bind 127.0.0.1:%d ssl crt %s crt %s".formatted(Ports.free(), users, more));
        assertThat(send("reload")).startsWith("Success=1").doesNotContain("WARNING");
        assertThat(serial(live)).isNotEqualTo(first);
        assertThat(get(port)).contains("x-map: two");
        assertThat(get(low)).contains("x-map: two");

        secret("seen.pem", pem("other-sec1"));
        Polling.await("the watch", () -> serial(seen).equals(serial(added)), this::output);

        Files.delete(map);
        assertThat(send("reload")).startsWith("Success=0").contains("cannot read the map file");

        assertThat(send("show proc"))
                .containsPattern(proxy.pid() + " +master")
                .containsPattern(worker.pid() + " +worker");
        proxy.destroyForcibly();
        Polling.await("the worker exits", () -> worker.info().command().isEmpty(), this::output);
    }

    @Test
    void proxy_compromised_getsOnlyWhatRootsConfigurationNames() throws Exception {
        Path leaked = secret("closed/loot", "/ loot");
        Path list = mode(Files.writeString(own.resolve("list"), ""), 0644);
        Path planted = mode(Files.writeString(own.resolve("planted.map"), "/ one"), 0644);
        Path site = secret("closed/site.pem", pem("self-pkcs8"));
        Path authority = secret("closed/ca.pem", pem("ca"));
        secret("closed/ca.pem.key", "/ loot");
        String lines =
                "bind 127.0.0.1:%d ssl crt %s crt-list %s ca-file %s"
                        .formatted(tlsPort, site, list, authority);
        Path config = configure("a", port, planted, lines);
        // The restart below must bind this port, although it loads the files without root.
        secret(
                "conf.d/b.cfg",
                "log-forward syslog\n dgram-bind 127.0.0.77:514\n log stderr local0\n");
        Process proxy = start();

        link("own/planted.map", leaked);
        Files.writeString(list, leaked + "\n");
        assertThat(send("reload"))
                .startsWith("Success=0")
                .contains("not read as root: " + own + " belongs to the 'user'")
                .doesNotContain("/ loot");

        Files.writeString(list, "");
        workerOf(proxy).destroyForcibly();
        Polling.await(
                "a restart without root fails",
                () -> output().contains("cannot be restarted"),
                this::output);
        Files.delete(planted);
        mode(Files.writeString(planted, "/ one"), 0644);
        assertThat(get(port)).contains("x-map: one");

        configure("a", port, leaked, "");
        Files.setAttribute(config, "unix:uid", USER);
        assertThat(send("reload"))
                .startsWith("Success=0")
                .contains("not read as root: " + config + " belongs to the 'user'");

        int low = IntStream.range(700, 1024).filter(Ports::isFree).findFirst().orElseThrow();
        configure(
                "a",
                port,
                planted,
                "bind unix@" + closed.resolve("socket") + "\nbind 127.0.0.1:" + low);
        Files.setAttribute(config, "unix:uid", USER);
        assertThat(send("reload")).startsWith("Success=0").contains("ermission denied");
        assertThat(closed.resolve("socket")).doesNotExist();
        assertThat(get(port)).contains("x-map: one");
        assertThat(output()).doesNotContain("/ loot");
    }

    @Test
    void master_inTheBackground_handsItsSocketsToTheNextAndDrains() throws Exception {
        configure("a", port, secret("a.map", "/ one"), "");
        ProcessHandle first = startInBackground();
        ProcessHandle firstWorker = first.children().findFirst().orElseThrow();
        try (Wire client = ScriptedClient.connect(port)) {
            client.send("GET / HTTP/1.1\r\nHost: a\r\n\r\n").readHead();
            client.send("GET / HTTP/1.1\r\n");
            secret("a.map", "/ two");

            ProcessHandle second =
                    startInBackground(
                            "-x", directory.resolve("master").toString(), "-sf", "" + first.pid());

            assertThat(client.send("Host: a\r\n\r\n").readHead()).contains("x-map: one");
            Polling.await(
                    "the old processes exit",
                    () ->
                            first.info().command().isEmpty()
                                    && firstWorker.info().command().isEmpty(),
                    this::output);
            assertThat(get(port)).contains("x-map: two");
            assertThat(send("show proc")).containsPattern(second.pid() + " +master");
            second.destroy();
            Polling.await("the port closes", () -> Ports.isFree(port), this::output);
        }
    }

    private ProcessHandle startInBackground(String... more) throws Exception {
        Path pidFile = directory.resolve("pid");
        ProcessBuilder builder = command("-W", "-D", "-p", pidFile.toString());
        builder.command().addAll(List.of(more));
        Process launcher = builder.start();
        // The stream ends only when neither the master nor the worker holds it.
        Files.write(directory.resolve("said"), launcher.getInputStream().readAllBytes());
        assertThat(launcher.waitFor()).as(this::output).isZero();
        started.add(ProcessHandle.of(Long.parseLong(text(pidFile).strip())).orElseThrow());
        return started.getLast();
    }

    private Path configure(String name, int listening, Path map, String more) throws IOException {
        return secret(
                "conf.d/" + name + ".cfg",
                """
                global
                    uid %d
                    gid %d
                    nbthread 2
                frontend %s
                    mode http
                    timeout client 1m
                    bind 127.0.0.1:%d
                    %s
                    http-request return status 204 hdr x-map %%[path,map(%s)]
                """
                        .formatted(USER, USER, name, listening, more, map));
    }

    /** Replaces the file with a new one that only root can read. */
    private Path secret(String name, String text) throws IOException {
        Path fresh = mode(Files.writeString(directory.resolve("fresh"), text), 0600);
        return Files.move(fresh, directory.resolve(name), ATOMIC_MOVE);
    }

    private Path link(String name, Path target) throws IOException {
        Path fresh = Files.createSymbolicLink(directory.resolve("fresh"), target);
        return Files.move(fresh, directory.resolve(name), ATOMIC_MOVE);
    }

    private static Path mode(Path path, int mode) throws IOException {
        return Files.setAttribute(path, "unix:mode", mode);
    }

    private static String pem(String name) {
        return text(
                Launcher.built()
                        .resolveSibling(
                                "balancer/runtime/src/test/resources/tls/" + name + ".pem"));
    }

    private ProcessBuilder command(String... options) {
        ProcessBuilder builder =
                new ProcessBuilder(
                        Launcher.built().toString(),
                        "proxy",
                        "-f",
                        directory.resolve("conf.d").toString(),
                        "-S",
                        directory.resolve("master").toString());
        builder.command().addAll(List.of(options));
        return builder.redirectErrorStream(true);
    }

    private Process start() throws Exception {
        return start(command());
    }

    private Process start(ProcessBuilder builder) throws Exception {
        builder.redirectOutput(directory.resolve("said").toFile()).command().add("-Ws");
        // Root would unpack its libraries there, and could load files that the user substituted.
        builder.environment().put("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + own);
        Process proxy = builder.start();
        started.add(proxy.toHandle());
        Polling.await(
                "the master socket", () -> Files.exists(directory.resolve("master")), this::output);
        long worker = workerOf(proxy).pid();
        assertThat(text(Path.of("/proc/" + worker + "/status"))).contains("Uid:\t" + USER);
        for (long pid : List.of(proxy.pid(), worker)) {
            assertThat(text(Path.of("/proc/" + pid + "/maps")))
                    .contains("libnetty")
                    .doesNotContain(own.toString());
        }
        return proxy;
    }

    private static ProcessHandle workerOf(Process proxy) {
        return proxy.children().findFirst().orElseThrow();
    }

    private String serial(Path certificate) throws IOException {
        return send("@1 show ssl cert " + certificate)
                .lines()
                .filter(line -> line.startsWith("Serial"))
                .findFirst()
                .orElseThrow();
    }

    private static String get(int listening) throws IOException {
        try (Wire client = ScriptedClient.connect(listening)) {
            return client.send("GET / HTTP/1.0\r\n\r\n").readHead();
        }
    }

    private String send(String line) throws IOException {
        try (SocketChannel channel =
                SocketChannel.open(UnixDomainSocketAddress.of(directory.resolve("master")))) {
            channel.write(UTF_8.encode(line + "\n"));
            channel.shutdownOutput();
            return new String(Channels.newInputStream(channel).readAllBytes(), UTF_8);
        }
    }

    private String output() {
        return text(directory.resolve("said"));
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
