package io.aplomb.cluster.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.controller.AgentName;
import io.aplomb.cluster.controller.OperationResult;
import io.aplomb.linux.ChildProcess;
import io.aplomb.linux.Processes;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ProjectDirectory;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SlowTest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code aplomb:Tomcat} with the real Tomcat that the build of examples/progres unpacks. */
class TomcatAgentTest {

    private static final AgentName NAME = new AgentName("aplomb", null, "Tomcat");
    private static final Path TOMCAT =
            ProjectDirectory.root()
                    .resolve("examples/progres/target/platform/tomcat")
                    .toAbsolutePath()
                    .normalize();
    private static final String JAVA_OPTIONS = "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx128m";

    @TempDir Path home;
    private ExecutorFixture fixture;

    @BeforeEach
    void open() throws IOException {
        fixture = new ExecutorFixture(home, home.resolve("ocf"));
    }

    @AfterEach
    void close() throws IOException {
        fixture.close();
        for (String resource : List.of("one", "two")) {
            for (int pid : MarkedProcesses.of(fixture.paths(), resource).keySet()) {
                Processes.signal(pid, ChildProcess.SIGKILL);
            }
        }
    }

    private Map<String, String> instance(String route, Path application) throws IOException {
        RequiredTool.built(TOMCAT.resolve("bin/catalina.sh"));
        Map<String, String> parameters = new HashMap<>();
        parameters.put("home", TOMCAT.toString());
        parameters.put("address", "127.0.0.1");
        parameters.put("port", Integer.toString(Ports.free()));
        parameters.put("route", route);
        parameters.put("war", application.toString());
        parameters.put("health", "/page.txt");
        parameters.put("java_opts", JAVA_OPTIONS + " '-Dwords=two words & more'");
        return parameters;
    }

    private Path application() throws IOException {
        Path application = Files.createDirectories(home.resolve("application"));
        Files.writeString(application.resolve("page.txt"), "well\n");
        Files.writeString(
                application.resolve("session.jsp"), "<%= System.getProperty(\"words\") %>");
        return application;
    }

    private static HttpResponse<String> get(Map<String, String> instance, String path)
            throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            URI page = URI.create("http://127.0.0.1:" + instance.get("port") + path);
            return client.send(HttpRequest.newBuilder(page).build(), BodyHandlers.ofString());
        }
    }

    @Test
    @SlowTest
    void instancesOfOneHome_serveSideBySide_andTheDeathOfOneIsNoticedAtOnce() throws Exception {
        Path application = application();
        Map<String, String> one = instance("one", application);
        Map<String, String> two = instance("two", application);
        assertThat(fixture.run("one", NAME, "monitor", one).rc()).isEqualTo(Ocf.NOT_RUNNING);
        for (var instance : Map.of("one", one, "two", two).entrySet()) {
            OperationResult started =
                    fixture.run(instance.getKey(), NAME, "start", instance.getValue());
            assertThat(started.succeeded()).as(started.toString()).isTrue();
            HttpResponse<String> page = get(instance.getValue(), "/session.jsp");
            assertThat(page.body()).isEqualTo("two words & more");
            assertThat(page.headers().firstValue("Set-Cookie").orElseThrow())
                    .containsPattern("JSESSIONID=[0-9A-F]+\\." + instance.getKey() + ";");
        }

        fixture.submit("one", NAME, "monitor", 3_600_000, 20_000, one);
        assertThat(fixture.next().rc()).isZero();
        int pid = new ProcessRecord(fixture.paths(), "one").running().orElseThrow().pid();
        assertThat(Processes.signal(pid, ChildProcess.SIGKILL)).isTrue();
        OperationResult failed = fixture.next();
        assertThat(failed.rc()).isEqualTo(Ocf.NOT_RUNNING);
        assertThat(failed.exitReason()).isEqualTo("the process was terminated by signal 9");
        assertThat(get(two, "/page.txt").body()).isEqualTo("well\n");

        assertThat(fixture.run("two", NAME, "stop", two).succeeded()).isTrue();
        assertThat(MarkedProcesses.of(fixture.paths(), "two")).isEmpty();
        assertThat(Files.readString(fixture.paths().state().resolve("agent-logs/two.log")))
                .as("it had the time to end in order")
                .contains("Stopping service [Catalina]");
    }

    @Test
    @SlowTest
    void base_isCreatedOnce_andOperatorChangesAreKept() throws Exception {
        Map<String, String> one = instance("one", application());
        Path base = home.resolve("base");
        one.put("base", base.toString());
        assertThat(fixture.run("one", NAME, "start", one).succeeded()).isTrue();
        assertThat(fixture.run("one", NAME, "stop", one).succeeded()).isTrue();
        Path server = base.resolve("conf/server.xml");
        String changed =
                Files.readString(server)
                        .replace("<Connector ", "<Connector server=\"of its owner\" ");
        Files.writeString(server, changed);

        assertThat(fixture.run("one", NAME, "start", one).succeeded()).isTrue();
        assertThat(get(one, "/page.txt").headers().firstValue("Server")).hasValue("of its owner");

        one.put("health", "/nowhere");
        OperationResult ill = fixture.run("one", NAME, "monitor", one);
        assertThat(ill.rc()).isEqualTo(Ocf.GENERIC_ERROR);
        assertThat(ill.exitReason()).isEqualTo("not healthy: /nowhere returned status 404");
        assertThat(fixture.run("one", NAME, "stop", one).succeeded()).isTrue();
    }

    @Test
    void invalidConfiguration_isRefused() throws Exception {
        Map<String, String> wrong = new HashMap<>();
        assertThat(fixture.run("one", NAME, "start", wrong).exitReason())
                .isEqualTo("parameter home is missing");
        wrong.put("home", home.resolve("nowhere").toString());
        assertThat(fixture.run("one", NAME, "start", wrong).rc()).isEqualTo(Ocf.NOT_INSTALLED);
        wrong.put("port", "80a");
        assertThat(fixture.run("one", NAME, "start", wrong).exitReason())
                .isEqualTo("port: 80a is not a number from 1 to 65535");
        wrong.put("port", "8080");
        wrong.put("health", "health");
        assertThat(fixture.run("one", NAME, "validate-all", wrong).exitReason())
                .isEqualTo("health: health is not a path such as /health");
    }

    @Test
    void tomcatOfTheBuild_isAccessibleToEveryUser() throws Exception {
        assertThat(
                        Files.getPosixFilePermissions(
                                RequiredTool.built(TOMCAT.resolve("bin/catalina.sh"))))
                .contains(PosixFilePermission.OTHERS_EXECUTE);
        assertThat(Files.getPosixFilePermissions(TOMCAT.resolve("conf/web.xml")))
                .contains(PosixFilePermission.OTHERS_READ);
    }
}
