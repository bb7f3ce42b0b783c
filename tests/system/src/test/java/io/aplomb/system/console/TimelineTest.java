package io.aplomb.system.console;

import static io.aplomb.system.vip.VirtualIp.ADDRESS;
import static io.aplomb.system.vip.VirtualIp.FAST;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.aplomb.base.Check;
import io.aplomb.lab.machine.LabProcess;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsConcurrently;
import io.aplomb.system.vip.Lan;
import io.aplomb.system.vip.VirtualIp;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the timeline with two machines that share an address. The first runs a web server; the
 * second runs a load balancer for two web servers on a third machine, which also runs the client.
 * The first machine is unplugged, then a web server is killed, and the timeline must report both.
 */
@Timeout(120)
@SystemTest
@RunsConcurrently
class TimelineTest {

    private static final String CUT = "the cable of the first machine is cut";
    private static final String KILLED = "a web server is killed";

    private static final String BALANCER =
            """
            defaults
                mode http
                timeout connect 1s
                timeout client 5s
                timeout server 5s
                retries 3
                retry-on all-retryable-errors
                option redispatch 1
            frontend web
                bind :80
                default_backend app
            backend app
                server web1 192.168.1.13:8081 check inter 500ms fall 2
                server web2 192.168.1.13:8082 check inter 500ms fall 2
            """;

    @TempDir private Path directory;

    @Test
    void failures_areReportedFromTheirCauseToTheFirstGoodResponse() throws Exception {
        try (Lan lan = new Lan(directory, 3)) {
            web(lan, 1, 80);
            LabProcess web1 = web(lan, 3, 8081);
            web(lan, 3, 8082);
            Path balancer = Files.writeString(directory.resolve("haproxy.cfg"), BALANCER);
            aplomb(lan, 2, "proxy", "-db", "-f", balancer.toString());
            router(lan, 1);
            router(lan, 2);
            lan.awaitOnlyHolder(1, 2, ADDRESS);
            lan.await("all run", () -> count("process-started") == 3);
            aplomb(lan, 3, "probe", "http://" + ADDRESS + "/");
            lan.await("the probe has started", () -> count("probe-started") == 1);

            int responses = count("answers-back");
            note(lan, CUT);
            lan.ip(1, "link set eth0 down");
            lan.await("answers are back", () -> count("answers-back") > responses);
            note(lan, KILLED);
            web1.kill();
            lan.await("that is noticed", () -> count("server-down") == 1);

            Map<String, JsonObject> reported = incidentsByCause(lan);
            isTakeover(Check.present(reported.get(CUT), CUT));
            isFailedServer(Check.present(reported.get(KILLED), KILLED));
        }
    }

    private static void isTakeover(JsonObject reported) {
        assertThat(texts(reported, "phases", "phase"))
                .containsExactly("cause", "detection", "address", "answer");
        // three 100 ms adverts must be missed; any further delay is due to host load
        assertThat(reported.getAsJsonPrimitive("outageMs").isNumber()).isTrue();
        assertThat(Long.parseLong(reported.get("outageMs").getAsString())).isBetween(200L, 20_000L);
    }

    private static void isFailedServer(JsonObject reported) {
        // On a busy host the probe can give up on a slow response, before or after the detection.
        assertThat(texts(reported, "phases", "phase"))
                .as("%s", reported)
                .filteredOn(phase -> !phase.equals("answer"))
                .startsWith("cause", "detection");
        assertThat(texts(reported, "lost", "subject")).containsExactly("app/web1");
        assertThat(reported.getAsJsonObject("requests").asMap())
                .as("%s", reported)
                .doesNotContainKey("failed");
    }

    /** Returns one member of each object in a list. */
    private static List<String> texts(JsonObject reported, String list, String name) {
        return reported.getAsJsonArray(list).asList().stream()
                .map(each -> each.getAsJsonObject().get(name).getAsString())
                .toList();
    }

    /** Returns the incidents, keyed by cause. */
    private Map<String, JsonObject> incidentsByCause(Lan lan) throws Exception {
        Map<String, JsonObject> reported = new HashMap<>();
        String all = lan.run(3, commandLine(3, "timeline", "--json"));
        for (JsonElement each : JsonParser.parseString(all).getAsJsonArray()) {
            JsonObject incident = each.getAsJsonObject();
            reported.put(texts(incident, "phases", "subject").getFirst(), incident);
        }
        assertThat(reported).containsKeys(CUT, KILLED);
        return reported;
    }

    private void router(Lan lan, int machine) throws IOException {
        Path file = directory.resolve(machine + ".conf");
        Files.writeString(file, VirtualIp.router(200 - 50 * machine, FAST));
        String pid = lan.pidFile(machine).toString();
        aplomb(lan, machine, "vrrp", "-n", "-f", file.toString(), "-p", pid);
    }

    private void note(Lan lan, String text) throws Exception {
        assertThat(lan.run(3, commandLine(3, "timeline", "--note", text))).isEmpty();
    }

    private LabProcess aplomb(Lan lan, int machine, String... commandLine) throws IOException {
        return lan.start(machine, commandLine[0], commandLine(machine, commandLine));
    }

    /**
     * Returns the command line that runs Aplomb on a named machine. All machines write to one
     * directory.
     */
    private String[] commandLine(int machine, String... commandLine) {
        List<String> all = new ArrayList<>();
        all.add("env");
        all.add("APLOMB_EVENTS=" + directory.resolve("events"));
        all.add("APLOMB_NODE=" + (machine < 3 ? "lb" + machine : "client"));
        all.add(Launcher.built().toString());
        all.addAll(List.of(commandLine));
        return all.toArray(String[]::new);
    }

    /** Returns the number of events of a kind that were written. */
    private int count(String kind) throws IOException {
        int count = 0;
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(directory.resolve("events"), "*.jsonl")) {
            for (Path file : files) {
                for (String line : Files.readAllLines(file)) {
                    count += line.contains("\"kind\":\"" + kind + '"') ? 1 : 0;
                }
            }
        }
        return count;
    }

    private LabProcess web(Lan lan, int machine, int port) throws IOException {
        Path home = Files.createDirectories(directory.resolve("web" + port));
        Path configuration =
                Files.writeString(
                        home.resolve("nginx.conf"),
                        """
                        daemon off;
                        master_process off;
                        pid %1$s/pid;
                        error_log %1$s/error.log;
                        events {}
                        http {
                            access_log off;
                            client_body_temp_path %1$s; proxy_temp_path %1$s;
                            fastcgi_temp_path %1$s; uwsgi_temp_path %1$s; scgi_temp_path %1$s;
                            server { listen %2$d; return 200 "%2$d"; }
                        }
                        """
                                .formatted(home, port));
        String nginx = RequiredTool.path("nginx").toString();
        return lan.start(machine, "web" + port, nginx, "-c", configuration.toString());
    }
}
