package io.aplomb.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.ProjectDirectory;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Builds platforms from their files in a lab, changes them under load, and drills them. */
@SystemTest
@Timeout(1800)
class PlatformFileSoak {
    private static final String GUIDE = "docs/getting-started/platform.md";

    /** A client that never retries. It prints one line per failure, and the number of requests. */
    private static final String CLIENT =
            """
            import os, sys, time, urllib.request
            count = 0
            while not os.path.exists(sys.argv[2]):
                count += 1
                try:
                    urllib.request.build_opener(urllib.request.ProxyHandler({})).open(sys.argv[1], timeout=20).read()
                except Exception as failure:
                    print("failed:", failure, flush=True)
                open(sys.argv[2] + ".running", "w").close()
                time.sleep(0.03)
            print("requests:", count)
            """;

    @TempDir private Path directory;

    @BeforeEach
    void copyExample() throws Exception {
        RequiredPrivileges.root();
        for (String tool : List.of("ip", "nsenter", "curl", "python3", "psql")) {
            var _ = RequiredTool.path(tool);
        }
        Files.createSymbolicLink(directory.resolve("aplomb"), Launcher.built());
        Files.writeString(directory.resolve("client.py"), CLIENT);
        must(
                "cp -r '%s'/. ."
                        .formatted(ProjectDirectory.root().resolve("examples/platforms/portal")));
    }

    @AfterEach
    void keepLogsAndRemoveLab() throws Exception {
        run(
                "for m in node1 node2 node3; do aplomb lab logs $m/aplomb; done; tail -n 40 labs/*/*/*/var/lib/aplomb/cluster/agent-logs/*; aplomb lab down");
    }

    private record Outcome(int exitCode, String output) {}

    private ProcessBuilder shell(String command, Path output) {
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        builder.environment().put("PATH", directory + ":" + System.getenv("PATH"));
        builder.environment().put("APLOMB_LABS", directory.resolve("labs").toString());
        return builder;
    }

    private Outcome run(String command) throws Exception {
        Path output = Files.createTempFile(directory, "output", ".txt");
        long startNs = System.nanoTime();
        Process process = shell(command, output).start();
        try {
            return new Outcome(process.waitFor(), Files.readString(output));
        } finally {
            process.destroy();
            System.out.printf(
                    "$ %s   (%d s)%n%s",
                    command,
                    TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs),
                    Files.readString(output));
        }
    }

    private String must(String command) throws Exception {
        Outcome outcome = run(command);
        assertThat(outcome.exitCode()).as("%s: %s", command, outcome.output()).isZero();
        return outcome.output();
    }

    /** Runs some work while a client requests a page, and requires that no request fails. */
    private <T> T underLoad(String path, Callable<T> work) throws Exception {
        Path output = Files.createTempFile(directory, "load", ".txt");
        Path stop = Path.of(output + ".stop");
        Process client =
                shell(
                                "exec aplomb lab exec client python3 %s http://192.0.2.100%s %s"
                                        .formatted(directory.resolve("client.py"), path, stop),
                                output)
                        .start();
        T result;
        try {
            Polling.await(
                    "the first request", () -> Files.exists(Path.of(stop + ".running")), () -> "");
            result = work.call();
        } finally {
            Files.writeString(stop, "");
            int _ = client.waitFor();
            System.out.print(Files.readString(output));
        }
        assertThat(Files.readString(output)).startsWith("requests:");
        return result;
    }

    private String play(String block) throws Exception {
        StringBuilder output = new StringBuilder();
        for (String command : block.lines().toList()) {
            output.append(must(command));
        }
        return output.toString();
    }

    @Test
    void guide_worksAsDocumented() throws Exception {
        String page = Files.readString(ProjectDirectory.root().resolve(GUIDE));
        List<String> blocks =
                Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL)
                        .matcher(page)
                        .results()
                        .map(each -> each.group(1))
                        .toList();

        assertThat(play(blocks.get(0)))
                .contains("web is at http://192.0.2.100/", "Visits: 1", "No changes")
                .doesNotContain("Warning");
        assertThat(underLoad("/", () -> play(blocks.get(1))))
                .contains("drain, update and check web-node2-8080", "Bonjour from node");
        // The lab stays up for its logs.
        assertThat(play(blocks.get(2).replace("aplomb lab down\n", "")))
                .contains("Passed: the platform recovered from 9 event(s)");

        for (JsonElement each :
                JsonParser.parseString(Files.readString(directory.resolve("drill.json")))
                        .getAsJsonObject()
                        .getAsJsonArray("trials")) {
            JsonObject trial = each.getAsJsonObject();
            assertThat(trial.getAsJsonObject("writes").get("acknowledged").getAsLong())
                    .isPositive();
            if (Set.of("switchover", "application", "database")
                    .contains(trial.get("kind").getAsString())) {
                assertThat(trial.getAsJsonObject("requests").get("failed").getAsLong())
                        .as("%s", trial)
                        .isZero();
            }
        }
        assertThat(directory.resolve("drill.html")).content().contains("<svg");
    }

    @Test
    void edits_growThePlatform_andABrokenVersionIsRolledBack() throws Exception {
        must(
                "sed -i -e '/^witness/d' -e 's/^    health: .*/&\\n    start-timeout: 10/' platform.yaml");
        must(
                "aplomb lab up platform.yaml && aplomb lab exec client curl -sf http://192.0.2.100/visits");

        String grown =
                underLoad(
                        "/",
                        () ->
                                must(
                                        "sed -i 's/node1, node2]/node1, node2, node3]/' platform.yaml && aplomb apply --lab"));
        assertThat(grown)
                .contains("add a replica on node3", "start web-node3-8080")
                .doesNotContain("Warning");
        must("aplomb lab exec node1 aplomb db switchover database node3");
        assertThat(must("aplomb lab exec client curl -sf http://192.0.2.100/visits"))
                .isEqualTo("Visits: 2\n");

        Outcome broken =
                underLoad(
                        "/",
                        () ->
                                run(
                                        "cp web/server.py good.py && sed -i 's|\"/health\"|\"/none\"|' web/server.py && aplomb apply --lab"));
        assertThat(broken.output())
                .contains("has the status 404", "have been rolled back")
                .doesNotContain("check web-node2");
        assertThat(must("cp good.py web/server.py && aplomb apply --lab"))
                .contains("No changes")
                .doesNotContain("Warning");

        String shrunk =
                underLoad(
                        "/",
                        () ->
                                must(
                                        "sed -i 's/    on: .node1, /    on: [/' platform.yaml && aplomb apply --lab"));
        assertThat(shrunk)
                .contains("remove haproxy.cfg on node1", "stop and remove web-node1-8080")
                .doesNotContain("Warning");
        assertThat(must("aplomb apply --lab")).contains("No changes");
    }

    @Test
    void webArchive_reachesTheMachines_andIsReplacedUnderLoad() throws Exception {
        Path built = ProjectDirectory.root().resolve("examples/progres/target");
        must(
                "cp '%s/progres.war' . && cp -r '%1$s/platform/tomcat' . && sed -i '/^applications/,$d' platform.yaml"
                        .formatted(built));
        Files.writeString(
                directory.resolve("platform.yaml"),
                """
                applications:
                  master:
                    on: [node1, node2]
                    tomcat: {war: progres.war, home: tomcat, alive: /master/alive, java-options: -XX:TieredStopAtLevel=1 -Xmx128m}
                    path: /master
                    health: /master/health
                    environment: {PROGRES_DATABASE: "${DATABASE_JDBC_URL}"}
                database: {engine: postgresql, on: [node1, node2]}
                """,
                StandardOpenOption.APPEND);
        must("sed -i 's/100}/100, cache: true}/' platform.yaml && aplomb lab up platform.yaml");
        must(
                "python3 -c \"import zipfile; z = zipfile.ZipFile('progres.war', 'a'); z.writestr('version.txt', 'two'); z.close()\"");

        assertThat(underLoad("/master/health", () -> must("aplomb apply --lab")))
                .contains("drain, update and check master-node2-8080")
                .doesNotContain("copy tomcat");

        assertThat(must("aplomb lab exec client curl -sf http://192.0.2.100/master/version.txt"))
                .isEqualTo("two");
    }
}
