package io.aplomb.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsConcurrently;
import io.aplomb.system.daemon.ServiceMachine;
import io.aplomb.system.vip.Lan;
import io.aplomb.system.vip.VirtualIp;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the lesser roles of the console cannot make root read files for them. */
@SystemTest
@Timeout(300)
@RunsConcurrently
class ConsoleRolesTest {
    private static final String SECRET = "hunter2";
    private static final String PROXY =
            """
            defaults
                timeout client 5s
            frontend f
                bind 127.0.0.1:8080
            """;

    private static final String VCL =
            """
            vcl 4.1;
            import std;
            backend origin { .host = "127.0.0.1"; .port = "8080"; }
            """;

    @TempDir Path directory;
    private Lan lan;
    private ServiceMachine machine;

    @BeforeEach
    void createMachine() throws Exception {
        lan = new Lan(directory, 1);
        machine = new ServiceMachine(lan, 1, directory);
    }

    @AfterEach
    void removeMachine() throws IOException {
        lan.close();
    }

    @Test
    void operator_learnsNothingOfOtherFiles() throws Exception {

        machine.write("keepalived.conf", VirtualIp.router(100, ""));
        machine.write("console.conf", "");
        machine.start();
        Path proxy = Files.writeString(directory.resolve("own.cfg"), PROXY);
        lan.start(1, "proxy", Launcher.built().toString(), "proxy", "-f", proxy.toString());
        String operator = token("operator");
        lan.await(
                "both files are listed",
                () ->
                        ask(operator, "/configurations")
                                .matches("(?s)(?=.*own.cfg).*keepalived.conf.*"));
        machine.run("umask 077; echo " + SECRET + " > /run/secret; mkfifo /run/pipe");

        assertThat(check(operator, "keepalived.conf", "include /run/secret\n"))
                .contains("\"done\":false", "withheld")
                .doesNotContain(SECRET);
        assertThat(check(operator, "own.cfg", PROXY + " acl a src -f /run/secret\n"))
                .contains("\"done\":false")
                .doesNotContain(SECRET);
        assertThat(check(operator, "own.cfg", PROXY + " acl a src -f /run/pipe\n"))
                .contains("\"done\":false");
        assertThat(check(operator, "own.cfg", PROXY + " bnid :1\n")).contains("bnid");
        assertThat(ask(token("admin"), "/audit")).contains("keepalived.conf/check");

        // The proxy still reports its file, as a compromised one could report any other.
        machine.run("find /run /var/lib/aplomb -name 'proxy-*.process' -print -delete | grep -q .");
        assertThat(ask(operator, "/configurations"))
                .contains("keepalived.conf")
                .doesNotContain("own.cfg");
    }

    @Test
    void operator_getsNoSecretFromTheDataPlane() throws Exception {
        machine.write("haproxy.cfg", PROXY);
        machine.write("default.vcl", VCL);
        machine.write("console.conf", "");
        machine.start("env", "APLOMB_TOKEN=" + SECRET, Launcher.built().toString(), "daemon");
        String operator = token("operator");

        assertThat(check(operator, "haproxy.cfg", PROXY + " \"x${APLOMB_TOKEN}y\"\n"))
                .contains("\"done\":false", "xy")
                .doesNotContain(SECRET);
        assertThat(
                        machine.run(
                                "cat /proc/$(pgrep -x haproxy -P $(pgrep -of 'jar daemon'))/environ"))
                .contains("PATH=")
                .doesNotContain(SECRET);

        // The verdict alone would reveal a file, one character at a time.
        machine.run(
                "echo %s | install -m 600 -o $(id -u aplomb || id -u nobody) /dev/stdin /run/key"
                        .formatted(SECRET));
        String guess =
                VCL + "sub vcl_init { if (std.fileread(\"%s\") ~ \"^%s\") { return (fail); } }\n";
        assertThat(check(operator, "default.vcl", guess.formatted("/etc/passwd", "root")))
                .contains("\"done\":false");
        assertThat(check(operator, "default.vcl", guess.formatted("/run/key", "hunt")))
                .contains("\"done\":true");
        assertThat(check(operator, "default.vcl", VCL + "bnid")).contains("bnid");
    }

    @Test
    void operator_cannotExhaustTheWatchdog() throws Exception {
        machine.write("keepalived.conf", VirtualIp.router(100, ""));
        machine.write("console.conf", "");
        machine.start();
        List<String> watchdogs = machine.watchdogs();

        String text = "~SEQ(a,1,1000) ~SEQ(b,1,300) x $a $b\n" + "x y\n".repeat(200_000);
        assertThat(check(token("operator"), "keepalived.conf", text)).contains("\"done\"");

        assertThat(machine.watchdogs()).hasSize(1).isEqualTo(watchdogs);
    }

    private String token(String role) throws IOException {
        return machine.run(
                        "aplomb console token add test-%s --role %s 2>/dev/null"
                                .formatted(role, role))
                .strip();
    }

    private String check(String token, String name, String text) throws IOException {
        Path body =
                Files.writeString(
                        directory.resolve("body"), new Gson().toJson(Map.of("text", text)));
        return ask(token, "/configurations/m1/%s/check --json @%s".formatted(name, body));
    }

    private String ask(String token, String pathAndOptions) throws IOException {
        return machine.output(
                "curl -s -m 60 -H 'Authorization: Bearer %s' http://127.0.0.1:8404/api/v1%s"
                        .formatted(token, pathAndOptions));
    }
}
