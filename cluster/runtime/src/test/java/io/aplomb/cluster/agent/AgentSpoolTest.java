package io.aplomb.cluster.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the agent commands end to end, from the shell script to the node. */
class AgentSpoolTest {

    @TempDir Path home;
    private final FakeServices cluster = new FakeServices();
    private AgentPaths paths;
    private AgentSpool spool;

    @BeforeEach
    void open() throws IOException {
        paths = AgentPaths.of("alpha", home.resolve("it's the state"));
        Path program = home.resolve("aplomb");
        ExecutorFixture.program(program, "#!/bin/sh\necho \"the program: $*\"\nexit 3\n");
        spool = AgentSpool.open(paths, cluster, program);
    }

    @AfterEach
    void close() {
        spool.close();
    }

    private record ShellResult(int rc, String output, String error) {}

    private ShellResult sh(String script) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", script);
        builder.environment()
                .putAll(
                        Map.of(
                                "PATH",
                                paths.tools() + ":" + paths.searchPath(),
                                "OCF_RESOURCE_INSTANCE",
                                "db"));
        builder.environment().remove("LC_ALL");
        builder.environment().put("LANG", "C.UTF-8");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        String error = new String(process.getErrorStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor(60, SECONDS)).isTrue();
        return new ShellResult(process.exitValue(), output, error);
    }

    @Test
    void agent_setsAndQueriesItsPromotionScore() throws Exception {
        assertThat(sh("crm_attribute -p -v 15 && crm_attribute -p -G"))
                .isEqualTo(new ShellResult(0, "scope=status  name=master-db value=15\n", ""));
        assertThat(cluster.attributes).containsEntry("alpha/TRANSIENT/master-db", "15");
        assertThat(sh("crm_node -l").output().lines()).hasSize(2);
        assertThat(leftInSpool()).containsExactly("pid");
    }

    @Test
    void arguments_arriveUnchanged() throws Exception {
        String odd = "a  b\nç*$HOME'\\n\"";
        // The JDK would encode an argument in the character set of the locale.
        Path file = Files.writeString(home.resolve("argument"), odd);
        assertThat(sh("attrd_updater -n odd -U \"$(cat '" + file + "')\"").rc()).isZero();
        assertThat(cluster.attributes).containsEntry("alpha/TRANSIENT/odd", odd);
    }

    @Test
    void failure_hasItsExitCodeAndItsMessage() throws Exception {
        assertThat(sh("attrd_updater -n nothing -Q"))
                .isEqualTo(
                        new ShellResult(
                                105,
                                "",
                                "attrd_updater: Could not query value of nothing:"
                                        + " attribute does not exist\n"));
    }

    @Test
    void otherRequests_goToTheMainExecutable() throws Exception {
        assertThat(sh("crm_mon -1")).isEqualTo(new ShellResult(3, "the program: crm_mon -1\n", ""));
        assertThat(sh("crm_resource --list-operations -N 'x y'").output())
                .isEqualTo("the program: crm_resource --list-operations -N x y\n");
        assertThat(sh("pacemakerd -$").output()).startsWith("Pacemaker 2.");
    }

    @Test
    void stoppedNode_isReportedImmediately() throws Exception {
        spool.close();
        ShellResult ran = sh("crm_attribute -p -G");
        assertThat(ran.rc()).isEqualTo(102);
        assertThat(ran.error()).contains("not running");
    }

    @Test
    void concurrentRequests_areAllServed() throws Exception {
        ShellResult ran =
                sh(
                        "for i in 1 2 3 4 5 6 7 8 9 10; do"
                                + " (attrd_updater -n a$i -U $i; attrd_updater -n a$i -Q) & done;"
                                + " wait");
        assertThat(ran.output().lines()).hasSize(10);
        for (int i = 1; i <= 10; i++) {
            assertThat(ran.output())
                    .contains("name=\"a" + i + "\" host=\"alpha\" value=\"" + i + "\"");
        }
        assertThat(leftInSpool()).containsExactly("pid");
    }

    @Test
    void malformedRequest_isRefused() {
        assertThat(AgentSpool.parse("1\na\n0\n\n.\n".getBytes(UTF_8))).contains(List.of("a", ""));
        for (String wrong :
                List.of(
                        "",
                        "1\na\n",
                        "1\na\n0\n\n",
                        "9\na\n.\n",
                        "x\n",
                        "1\na\n.\n",
                        "-1\n\n.\n")) {
            assertThat(AgentSpool.parse(wrong.getBytes(UTF_8))).as(wrong).isEmpty();
        }
    }

    private List<String> leftInSpool() throws IOException {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(paths.spool())) {
            all.forEach(file -> names.add(file.getFileName().toString()));
        }
        return names;
    }
}
