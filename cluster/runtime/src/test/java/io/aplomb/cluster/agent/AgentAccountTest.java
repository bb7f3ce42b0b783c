package io.aplomb.cluster.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.cluster.controller.AgentName;
import io.aplomb.cluster.controller.OperationResult;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.linux.ControlGroup;
import io.aplomb.linux.ProcessTable;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code aplomb:Process} and {@code aplomb:Tomcat} against a hostile account. */
@SystemTest
@Timeout(120)
class AgentAccountTest {
    private static final AgentName PROCESS = new AgentName("aplomb", null, "Process");
    private static final AgentName TOMCAT = new AgentName("aplomb", null, "Tomcat");

    @TempDir Path top;
    private final Map<String, String> parameters = new HashMap<>();
    private ExecutorFixture fixture;
    private SystemAccount nobody;
    private Path own;
    private Path hidden;
    private Path victim;

    @BeforeEach
    void open() throws IOException {
        RequiredPrivileges.root();
        Files.setAttribute(top, "unix:mode", 0755);
        fixture = new ExecutorFixture(top, top.resolve("ocf"));
        nobody = SystemAccount.named("nobody");
        own = top.resolve("own");
        nobody.createDirectory(own, "rwxr-xr-x");
        hidden = Files.createDirectory(top.resolve("hidden"));
        Files.setAttribute(hidden, "unix:mode", 0700);
        victim = Files.writeString(hidden.resolve("victim"), "kept");
        parameters.putAll(Map.of("user", "nobody", "command", "sleep 1000"));
    }

    @AfterEach
    void close() throws Exception {
        try (ExecutorFixture _ = fixture) {
            assertThat(run("stop").succeeded()).isTrue();
        }
        assertThat(victim).hasContent("kept");
        assertThat(Files.getOwner(victim).getName()).isEqualTo("root");
    }

    private OperationResult run(String operation) throws InterruptedException {
        return fixture.run("p", PROCESS, operation, parameters);
    }

    private int start() throws InterruptedException {
        OperationResult result = run("start");
        assertThat(result.succeeded()).as(result.toString()).isTrue();
        return new ProcessRecord(fixture.paths(), "p").running().orElseThrow().pid();
    }

    @Test
    void program_hasTheAccountsEnvironment_whichNoProcessOfRootSees() throws Exception {
        // The dynamic loader creates this file in every process that has the variables.
        parameters.put("environment", "LD_DEBUG=libs LD_DEBUG_OUTPUT=" + own + "/ld 'a.b=c $d'");
        int pid = start();

        assertThat(ProcessTable.environment(pid))
                .contains(
                        "USER=nobody", "LOGNAME=nobody", "HOME=" + nobody.user().home(), "a.b=c $d")
                .noneMatch(entry -> entry.contains("agent-tools") || entry.contains("VARIABLE"));
        assertThat(Files.getOwner(own.resolve("ld." + pid)).getName()).isEqualTo("nobody");
    }

    @Test
    void healthAndPidFile_haveOnlyTheAccountsPermissions() throws Exception {
        Path pidFile = Files.createSymbolicLink(own.resolve("pid"), victim);
        parameters.put("pidfile", pidFile.toString());
        parameters.put("log", own + "/logs/output");
        parameters.put("health", "echo changed >" + victim + "; true");

        int pid = start();

        assertThat(pidFile).hasContent(pid + "\n");
        assertThat(Files.getOwner(own.resolve("logs/output")).getName()).isEqualTo("nobody");
    }

    @Test
    void logThatIsALinkOrAFifo_failsTheStart() throws Exception {
        parameters.put("command", "echo changed; exec sleep 1000");
        parameters.put("log", Files.createSymbolicLink(own.resolve("log"), victim).toString());
        assertThat(run("start").rc()).isEqualTo(Ocf.GENERIC_ERROR);

        assertThat(new ProcessBuilder("mkfifo", "-m666", own + "/fifo").start().waitFor()).isZero();
        parameters.put("log", own + "/fifo");
        assertThat(run("start").exitReason()).contains("fifo");
    }

    @Test
    void directoryThatTheAccountCannotReach_failsTheStart() throws Exception {
        Path inner = Files.createDirectory(hidden.resolve("inner"));
        parameters.put(
                "directory", Files.createSymbolicLink(own.resolve("work"), inner).toString());

        assertThat(run("start").exitReason()).startsWith("the process exited");
    }

    @Test
    void processWithThePublicVariables_isNotTakenForTheResources() throws Exception {
        start();
        ProcessBuilder builder = new ProcessBuilder("sleep", "1000");
        builder.environment().put("APLOMB_STATE", fixture.paths().state().toString());
        builder.environment().put("APLOMB_RESOURCE", "p");
        Process foreign = builder.start();
        try {
            assertThat(MarkedProcesses.of(fixture.paths(), "p")).hasSize(1);
            assertThat(run("stop").succeeded()).isTrue();
            assertThat(run("monitor").rc()).isEqualTo(Ocf.NOT_RUNNING);
            assertThat(foreign.isAlive()).isTrue();
        } finally {
            foreign.destroyForcibly();
        }
    }

    @Test
    void programThatKeepsForkingWithoutSessionOrMark_isStopped() throws Exception {
        assumeTrue(ControlGroup.belowOwn("test").isPresent(), "needs control groups");
        Path count = own.resolve("count");
        Path script = own.resolve("fork");
        Files.writeString(
                script,
                "[ $1 -lt 3000 ] || exit; echo >>%s; setsid env -i sh $0 $(($1 + 1)) &\n"
                        .formatted(count));
        parameters.put("command", "sh %s 0; exec sleep 1000".formatted(script));
        start();
        ControlGroup group =
                new ProcessRecord(fixture.paths(), "p")
                        .controlGroup(new AgentCall("p", PROCESS, "start", 0, parameters))
                        .orElseThrow();
        Polling.await("the program forks", () -> count.toFile().length() > 10, count::toString);

        assertThat(run("stop").succeeded()).isTrue();

        assertThat(group.path()).as("only an empty group can be removed").doesNotExist();
        assertThat(count.toFile().length()).isLessThan(3000);
    }

    @Test
    void deniedPorts_cannotBeBound_butOthersCan() throws Exception {
        assumeTrue(ControlGroup.belowOwn("test").isPresent(), "needs control groups");
        RequiredTool.path("python3");
        Files.writeString(
                own.resolve("bind.py"),
                """
                from socket import *
                for family, protocol in (AF_INET, 0), (AF_INET6, 0), (AF_INET, IPPROTO_MPTCP):
                    for port in 9471, 9472, 9473:
                        try:
                            with socket(family, SOCK_STREAM, protocol) as each:
                                each.setsockopt(SOL_SOCKET, SO_REUSEADDR, 1)
                                each.bind(("", port))
                                print(port)
                        except OSError:
                            pass
                """);
        parameters.put("directory", own.toString());
        parameters.put("command", "python3 bind.py >bound && touch done; exec sleep 1000");
        parameters.put("health", "test -e done");
        parameters.put("denied_ports", "9471 9473");

        start();

        assertThat(Files.readAllLines(own.resolve("bound"))).containsOnly("9472");
    }

    @Test
    void outgoing_refusesOtherDestinations_byTheFirstRuleThatMatches() throws Exception {
        assertThat(refusedConnections())
                .containsExactly(
                        "127.0.1.9 9471 0",
                        "127.0.2.9 9472 0",
                        "127.0.2.9 9471 4",
                        "127.0.3.9 9472 4",
                        "127.0.3.9 9473 0",
                        "127.0.0.1 9474 0",
                        "NoNewPrivs 1");
    }

    @Test
    void outgoing_withPortRules_seesTheRealPort_andLetsPodmanMapItsUsers() throws Exception {
        parameters.put("port_rules", "connect:9474:9471");

        assertThat(refusedConnections()).endsWith("127.0.0.1 9474 2", "NoNewPrivs 0");
    }

    /** Returns how many of four attempts were refused for each address, and no_new_privs. */
    private List<String> refusedConnections() throws Exception {
        assumeTrue(ControlGroup.belowOwn("test").isPresent(), "needs control groups");
        RequiredTool.path("python3");
        Files.writeString(
                own.resolve("connect.py"),
                """
                from socket import *
                for host, port in (("127.0.1.9", 9471), ("127.0.2.9", 9472), ("127.0.2.9", 9471), ("127.0.3.9", 9472), ("127.0.3.9", 9473), ("127.0.0.1", 9474)):
                    refused = 0
                    for family, address in (AF_INET, host), (AF_INET6, "::ffff:" + host):
                        for kind in SOCK_STREAM, SOCK_DGRAM:
                            try:
                                with socket(family, kind) as each:
                                    each.connect((address, port)) if kind == SOCK_STREAM else each.sendto(b"", (address, port))
                            except OSError as error:
                                refused += isinstance(error, PermissionError)
                    print(host, port, refused)
                print("NoNewPrivs", open("/proc/self/status").read().split("NoNewPrivs:")[1].split()[0])
                """);
        parameters.put("directory", own.toString());
        parameters.put("command", "python3 connect.py >refused && touch done; exec sleep 1000");
        parameters.put("health", "test -e done");
        parameters.put("outgoing", "127.0.1.9 !9471 127.0.2.0/24 2001:db8::/32 9473 9474");

        start();

        return Files.readAllLines(own.resolve("refused"));
    }

    private Path prepareTomcat(String user) throws IOException {
        Path home = top.resolve("home");
        Files.createDirectories(home.resolve("conf"));
        Files.writeString(home.resolve("conf/web.xml"), "<web-app/>");
        Path base = top.resolve("base");
        Map<String, String> tomcat =
                Map.of("home", home.toString(), "base", base.toString(), "war", "/a.war");
        TomcatBase.prepare(
                TomcatParameters.of(
                        fixture.paths(), new AgentCall("t", TOMCAT, "start", 1000, tomcat)),
                SystemAccount.named(user));
        return base;
    }

    private static List<String> owners(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            List<String> owners = new ArrayList<>();
            for (Path file : files.toList()) {
                owners.add(Files.getOwner(file).getName());
            }
            return owners;
        }
    }

    @Test
    void tomcatBase_plantedLinks_areNotFollowed() throws Exception {
        Path base = prepareTomcat("nobody");
        assertThat(owners(base)).containsOnly("nobody");
        assertThat((int) Files.getAttribute(base, "unix:mode") & 0777).isEqualTo(0700);
        Path descriptor = base.resolve("conf/Catalina/localhost/ROOT.xml");
        nobody.run(() -> {
            Files.delete(descriptor);
            Files.createSymbolicLink(descriptor, victim);
            Files.delete(base.resolve("conf/server.xml"));
            Files.createSymbolicLink(base.resolve("temp/link"), victim);
        });

        prepareTomcat("nobody");

        assertThat(descriptor).content().contains("/a.war");
    }

    @Test
    void tomcatBase_ofRootIsTransferred_andOfAFormerUserIsSetAside() throws Exception {
        Path base = prepareTomcat("root");
        Files.writeString(base.resolve("webapps/page"), "text");
        prepareTomcat("nobody");
        assertThat(owners(base)).containsOnly("nobody");
        assertThat(base.resolve("webapps/page")).exists();

        prepareTomcat("daemon");

        assertThat(owners(base)).containsOnly("daemon");
        assertThat(base.resolve("webapps/page")).doesNotExist();
        try (var former = Files.newDirectoryStream(top, "base.former-*")) {
            Path kept = former.iterator().next();
            assertThat(Files.getOwner(kept).getName()).isEqualTo("root");
            assertThat(kept.resolve("webapps/page")).exists();
        }
    }

    @Test
    void tomcatThatAnswersByteByByte_failsItsMonitorInTime() throws Exception {
        start();
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.ofPlatform().daemon().start(() -> answerSlowly(server));
            Map<String, String> tomcat = Map.of("home", "/", "port", "" + server.getLocalPort());
            fixture.submit("p", TOMCAT, "monitor", 0, 3_000, tomcat);
            assertThat(fixture.next().exitReason())
                    .isEqualTo("not healthy: no answer within 1500 ms");
        }
    }

    private static void answerSlowly(ServerSocket server) {
        try (Socket client = server.accept()) {
            client.getOutputStream()
                    .write("HTTP/1.1 200 OK\r\n".getBytes(StandardCharsets.US_ASCII));
            for (int i = 0; i < 200; i++) {
                client.getOutputStream().write('H');
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            }
        } catch (IOException closed) {
            // The check has given up.
        }
    }
}
