package io.aplomb.system.seed;

import static io.aplomb.system.seed.SeedMachine.BALANCER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.lab.machine.ProgramResult;
import io.aplomb.system.Launcher;
import io.aplomb.system.machine.Browser.Page;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SeedFiles;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the {@link SeedFiles} on a machine that provides what they refer to. If HAProxy also
 * accepts a file, the same test runs against it, which validates the test.
 */
@Timeout(240)
@Execution(ExecutionMode.CONCURRENT)
@SystemTest
class SeedConfigurationTest {

    private static final SeedFiles SEEDS = SeedFiles.selected();

    private static final int LOG_TIMEOUT_MS = 30_000;
    private static final int DATAGRAM_BYTES = 65_536;

    @TempDir private Path directory;

    /** The program under test. */
    private enum Program {
        APLOMB,
        HAPROXY;

        Path path() {
            return switch (this) {
                case APLOMB -> Launcher.built();
                case HAPROXY -> RequiredTool.path("haproxy");
            };
        }
    }

    @ParameterizedTest
    @EnumSource(Program.class)
    void chapter59_unmodified_balancesOverBothServers(Program program) throws Exception {
        try (SeedMachine machine = start("chapitre59")) {
            machine.origin("web1", "192.168.1.10", 80);
            machine.origin("web2", "192.168.1.11", 80);

            machine.serve(program.path(), seed("chapitre59"));

            assertThat(machine.firstLines("http://" + BALANCER + "/", 4))
                    .containsExactlyInAnyOrder("web1", "web1", "web2", "web2");
        }
    }

    @ParameterizedTest
    @EnumSource(Program.class)
    void module16_unmodified_redirectsToTlsAndBalancesThere(Program program) throws Exception {
        try (SeedMachine machine = start("module16")) {
            machine.origin("app1", "192.168.1.11", 8080);
            machine.origin("app2", "192.168.1.12", 8080);
            machine.origin("app3", "192.168.1.13", 8080);

            machine.serve(program.path(), seed("module16"));

            Page plain = machine.get("http://" + BALANCER + "/a?b");
            assertThat(plain.status()).isEqualTo(301);
            assertThat(plain.head()).contains("location: https://" + BALANCER + "/a?b\r\n");
            String site = "https://" + BALANCER + "/";
            assertThat(machine.firstLines(site, 4))
                    .as("the backup server has nothing to do")
                    .containsExactlyInAnyOrder("app1", "app1", "app2", "app2");
            assertThat(machine.get(site).body())
                    .containsIgnoringCase("\r\nx-forwarded-for: " + BALANCER + "\r\n");
            Page statistics = machine.get("http://" + BALANCER + ":8404/stats");
            assertThat(statistics.status()).isEqualTo(200);
            assertThat(statistics.body()).contains("http_back", "app3");
            assertThat(machine.file("/run/haproxy/admin.sock")).exists();
        }
    }

    @Test
    void module16Rules_alone_areRefusedAtEachMissingBackend() throws Exception {
        ProgramResult outcome = check(seed("module16-acl"));

        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.output())
                .contains(
                        errorAt("module16-acl", "admin_back")
                                + "'frontend http_front': unable to find"
                                + " required use_backend: 'admin_back'",
                        errorAt("module16-acl", "http_back")
                                + "'frontend http_front': unable to find"
                                + " required default_backend: 'http_back'")
                .contains(
                        "is in mode tcp and does not wait for the HTTP request", "add: mode http");
    }

    @ParameterizedTest
    @EnumSource(Program.class)
    void module16Rules_withTheBackendsAlone_serveInModeTcp(Program program) throws Exception {
        try (SeedMachine machine = start("module16-acl")) {
            machine.origin("http1", BALANCER, 8002);

            machine.serve(program.path(), seed("module16-acl"), missingBackends());

            assertThat(machine.get("http://" + BALANCER + "/").firstLine()).isEqualTo("http1");
        }
    }

    @ParameterizedTest
    @EnumSource(Program.class)
    void module16Rules_withDefaultsAndTheBackends_route(Program program) throws Exception {
        Path defaults =
                Files.writeString(
                        directory.resolve("defaults.cfg"),
                        """
                        defaults
                            mode http
                            timeout connect 10s
                            timeout client 30s
                            timeout server 30s
                        """);
        try (SeedMachine machine = start("module16-acl")) {
            machine.origin("api1", "192.168.1.21", 3000);
            machine.origin("api2", "192.168.1.22", 3000);
            machine.origin("static1", "192.168.1.31", 80);
            machine.origin("admin1", BALANCER, 8001);
            machine.origin("http1", BALANCER, 8002);

            machine.serve(program.path(), defaults, seed("module16-acl"), missingBackends());

            String site = "http://" + BALANCER;
            assertThat(machine.get(site + "/api/users").firstLine()).startsWith("api");
            assertThat(machine.get(site + "/logo.png").firstLine()).isEqualTo("static1");
            assertThat(machine.get(site + "/").firstLine()).isEqualTo("http1");
            assertThat(machine.get(site + "/admin/").firstLine())
                    .as("from outside")
                    .isEqualTo("http1");
            // A client on the same machine uses its destination address as its source.
            assertThat(machine.get("http://192.168.1.21/admin/").firstLine()).isEqualTo("admin1");
        }
    }

    @Test
    void corosyncThesis_unmodified_servesEachFrontend() throws Exception {
        try (SeedMachine machine = start("these-corosync");
                DatagramSocket syslog = machine.syslog()) {
            for (String server : List.of("192.168.112.177", "192.168.112.174")) {
                machine.origin("clear " + server, server, 80);
            }
            for (String server : List.of("10.0.10.1", "10.0.10.2")) {
                machine.origin("check " + server, server, 80);
                machine.secureOrigin("tls " + server, server, 443);
            }

            String printed = machine.serve(Program.APLOMB.path(), seed("these-corosync"));

            List<String> clear = machine.firstLines("http://" + BALANCER + "/", 3);
            assertThat(clear.getFirst()).startsWith("clear ");
            assertThat(Set.copyOf(clear)).as("stick on src").hasSize(1);
            assertThat(logLine(syslog, " web-http apache-80/tomcat")).contains(" 200 ");
            Page first = machine.get("https://192.168.112.177/");
            assertThat(first.firstLine()).startsWith("tls ");
            assertThat(first.body()).containsIgnoringCase("\r\nx-forwarded-proto: https\r\n");
            assertThat(machine.get("https://192.168.112.174/").firstLine())
                    .as("its servers are the other frontends, as the advice says")
                    .startsWith("tls ");
            assertThat(machine.get("http://" + BALANCER + ":8080/haproxy?stats").body())
                    .contains("apache-www2-443");
            assertThat(machine.file("/var/lib/haproxy/stats")).exists();
            assertThat(printed)
                    .contains("use: http-request add-header X-Forwarded-Proto https")
                    .contains("add for example: expire 30m")
                    .contains("'/server-status' is a page of Apache httpd")
                    .contains("'tomcat1' has the address that 'frontend www1-https' listens on");
        }
    }

    @Test
    void keepalivedThesis_unmodified_isRefusedAtEveryPlaceholder() throws Exception {
        ProgramResult outcome = check(seed("these-keepalived"));

        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.output().lines().filter(line -> line.contains(": error: "))).hasSize(3);
        for (String address :
                List.of("192.168.6.ABC:8989", "192.168.X.ABC:80", "192.168.Y.ABC:80")) {
            assertThat(outcome.output())
                    .contains(
                            errorAt("these-keepalived", address) + "'" + address + "' is a place");
        }
    }

    /** Uses the substitution shown in docs/guides/migrating-from-haproxy.md. */
    @Test
    void keepalivedThesis_withAddresses_keepsClientsByCookie() throws Exception {
        String text =
                Files.readString(seed("these-keepalived"))
                        .replace("192.168.6.ABC", "192.168.6.10")
                        .replace("192.168.X.ABC", "192.168.1.11")
                        .replace("192.168.Y.ABC", "192.168.1.12");
        Path file = Files.writeString(directory.resolve("these-keepalived.cfg"), text);
        try (SeedMachine machine = SeedMachine.start(directory, text)) {
            machine.origin("s1", "192.168.1.11", 80);
            machine.origin("s2", "192.168.1.12", 80);

            String printed = machine.serve(Program.APLOMB.path(), file);

            staysOnItsServer(machine);
            String page = "http://192.168.6.10:8989/stats";
            Page closed = machine.get(page);
            assertThat(closed.status()).isEqualTo(401);
            assertThat(closed.head()).contains("Basic realm=\"HAProxy Statistics\"");
            assertThat(machine.get(page, "Authorization: Basic YWRtaW46YWRtaW4=\r\n").body())
                    .contains("am_cluster");
            assertThat(printed)
                    .contains("use: timeout connect 5000", "use: timeout client 50000")
                    .contains("use: timeout server 50000", "use: bind 192.168.6.10:8989")
                    .contains("use: bind 0.0.0.0:80", "use: option http-server-close");
        }
    }

    private static void staysOnItsServer(SeedMachine machine) throws InterruptedException {
        String site = "http://" + BALANCER + "/";
        Page first = machine.get(site);
        assertThat(first.head())
                .containsIgnoringCase("set-cookie: SERVERNAME=" + first.firstLine() + "; path=/")
                .containsIgnoringCase("connection: close");
        for (int i = 0; i < 3; i++) {
            Page next = machine.get(site, "Cookie: a=b; SERVERNAME=" + first.firstLine() + "\r\n");
            assertThat(next.firstLine()).isEqualTo(first.firstLine());
            assertThat(next.body()).as("indirect").contains("a=b").doesNotContain("SERVERNAME");
        }
    }

    /** Uses the nginx configuration fragment that students write in exercise TP5. */
    @Test
    void tp5_unmodified_usesEachServerInTurn() throws Exception {
        String hosts =
                """
                127.0.0.1 localhost
                10.5.1.11 web1.tp5.b2
                10.5.1.12 web2.tp5.b2
                10.5.1.13 web3.tp5.b2
                """;
        Path etc = Files.createDirectories(directory.resolve("etc"));
        Files.writeString(etc.resolve("hosts"), hosts);
        try (SeedMachine machine = SeedMachine.start(directory, hosts)) {
            machine.origin("web1", "10.5.1.11", 80);
            machine.origin("web2", "10.5.1.12", 80);
            machine.origin("web3", "10.5.1.13", 80);

            machine.serve(Program.APLOMB.path(), SEEDS.directory().resolve("tp5.nginx.conf"));

            assertThat(machine.firstLines("http://" + BALANCER + "/", 4))
                    .containsExactly("web1", "web2", "web3", "web1");
        }
    }

    /** Returns the start of an error message about the first occurrence of a word in a seed. */
    private static String errorAt(String name, String word) throws IOException {
        String file = name + ".haproxy.cfg";
        int line = SEEDS.lineOf(file, word);
        int column = Files.readAllLines(seed(name)).get(line - 1).indexOf(word) + 1;
        return "%s:%d:%d: error: ".formatted(file, line, column);
    }

    private static Path seed(String name) {
        return SEEDS.directory().resolve(name + ".haproxy.cfg");
    }

    private SeedMachine start(String name) throws Exception {
        return SeedMachine.start(directory, Files.readString(seed(name)));
    }

    private Path missingBackends() throws IOException {
        return Files.writeString(
                directory.resolve("backends.cfg"),
                """
                backend admin_back
                    server admin1 %1$s:8001
                backend http_back
                    server http1 %1$s:8002
                """
                        .formatted(BALANCER));
    }

    private static ProgramResult check(Path configuration)
            throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder(
                                Launcher.built().toString(),
                                "proxy",
                                "-c",
                                "-f",
                                configuration.toString())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new ProgramResult(process.waitFor(), output);
    }

    /** Returns the first log line containing the text, skipping health check and startup lines. */
    private static String logLine(DatagramSocket syslog, String text) throws IOException {
        syslog.setSoTimeout(LOG_TIMEOUT_MS);
        byte[] buffer = new byte[DATAGRAM_BYTES];
        while (true) {
            DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
            syslog.receive(packet);
            String line = new String(packet.getData(), 0, packet.getLength(), UTF_8);
            if (line.contains(text)) {
                return line;
            }
        }
    }
}
