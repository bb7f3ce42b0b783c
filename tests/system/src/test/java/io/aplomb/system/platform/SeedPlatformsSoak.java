package io.aplomb.system.platform;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds the platforms of the seed documents from the files in examples/platforms, and drills them.
 */
@SystemTest
@Timeout(7200)
class SeedPlatformsSoak {
    /** The timing profile of PROGRES. Twelve machines can starve each other on a small computer. */
    private static final String TIMING = System.getProperty("aplomb.platform.timing", "default");

    /** The instances and machines of PROGRES that its drill leaves alone, separated by commas. */
    private static final String SKIP = System.getProperty("aplomb.platform.skip", "");

    private static final String MAIN = "192.168.112.180";
    private static final String RECOVERY = "198.51.100.100";

    @TempDir private Path directory;
    private PlatformLab lab;

    @BeforeEach
    void copyExamples() throws Exception {
        lab = new PlatformLab(directory);
        lab.copy("examples/platforms", ".");
    }

    @AfterEach
    void keepLogsAndRemoveLab() throws Exception {
        if (lab != null) {
            lab.printLogsAndRemove();
        }
    }

    private static void require(String... tools) {
        for (String tool : tools) {
            RequiredTool.path(tool);
        }
    }

    @Test
    void tp5_storesAForm_getsAReplica_andPassesItsDrill() throws Exception {
        require("apache2", "mariadbd");
        String file = "platforms/tp5/platform.yaml";
        String curl = "aplomb lab exec client curl -sf http://10.5.1.110/";
        assertThat(lab.must("aplomb lab up " + file)).doesNotContain("Warning");
        assertThat(lab.must(curl + " -d name=Yasmine -d email=y@example.dz"))
                .contains("<li>Yasmine");

        lab.must("sed -i 's/db1, db2]/db1, db2, web3]/' " + file);
        assertThat(
                        lab.underLoad(
                                "http://10.5.1.110/", () -> lab.must("aplomb apply --lab " + file)))
                .contains("add a replica on web3")
                .doesNotContain("Warning");
        lab.must("aplomb lab exec rp1 aplomb db switchover database --to web3");
        assertThat(lab.must(curl)).contains("<li>Yasmine");

        assertThat(lab.drill(file + " --only switchover,address,application,balancer,database"))
                .hasSize(7);
        assertThat(lab.must(curl)).contains("<li>Yasmine");
    }

    @Test
    void module16_servesHttps_usesItsSpare_andPassesItsDrill() throws Exception {
        require("psql");
        String file = "platforms/module16/platform.yaml";
        String curl = "aplomb lab exec client curl -skfL http://192.168.1.100";
        assertThat(lab.must("aplomb lab up module16")).doesNotContain("Warning");
        assertThat(lab.must(curl + "/visits")).isEqualTo("Visits: 1\n");
        assertThat(lab.must(curl + " http://192.168.1.100".repeat(5)))
                .contains("app1", "app2")
                .doesNotContain("app3");

        assertThat(lab.drill(file + " --only switchover,address,application,balancer,database"))
                .hasSize(7);

        lab.must(
                "aplomb lab exec lb1 aplomb resource disable web-app1-8080 web-app2-8080 --wait=60");
        assertThat(lab.must(curl)).contains("app3");
    }

    @Test
    void pacemakerForm_runsApacheWithTheAddress_andPassesItsDrill() throws Exception {
        require("apache2");
        String file = "platforms/module16/pacemaker.yaml";
        assertThat(lab.must("aplomb lab up " + file)).doesNotContain("Warning");
        assertThat(lab.must("aplomb lab exec client curl -sfI http://192.168.1.100/"))
                .contains("Server: Apache");

        assertThat(lab.drill(file)).hasSize(5);
    }

    @Test
    void progres_survivesItsDrill_andLosesOnlyWhatItAnnounced() throws Exception {
        drillProgres("platforms/progres/platform.yaml");
    }

    /** It has the same parts, on half as many machines. */
    @Test
    void smallProgres_survivesItsDrill_andLosesOnlyWhatItAnnounced() throws Exception {
        lab.must("mv small-progres.yaml platforms/progres");
        drillProgres("platforms/progres/small-progres.yaml");
    }

    private void drillProgres(String file) throws Exception {
        require("mariadbd", "garbd", "glusterd", "rsync");
        lab.must("mkdir -p progres/target/platform");
        lab.copy("examples/progres/target/progres.war", "progres/target");
        lab.copy("examples/progres/target/platform/tomcat", "progres/target/platform");
        lab.must(
                "sed -i 's/tomcat: {/&java-options: -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx96m, /; $atiming: %s' %s"
                        .formatted(TIMING, file));
        assertThat(lab.must("aplomb lab up " + file)).doesNotContain("Warning");

        Drilled site = drillWithStudents(file + " --only site");
        assertThat(site.trials()).hasSize(2);
        assertOnlyAnnouncedLosses(site.registrations(), site.trials().getFirst());

        Drilled parts =
                drillWithStudents(
                        file
                                + " --only switchover,address,application,balancer,database,machine"
                                + (SKIP.isEmpty() ? "" : " --skip " + SKIP));
        assertThat(parts.registrations()).allMatch(Registration::isKept);
        assertThat(lab.must("aplomb apply --lab " + file)).doesNotContain("Applied", "Warning");
    }

    /**
     * A registration that the application has acknowledged.
     *
     * @param result kept, no-row or no-document
     */
    private record Registration(Instant at, String site, String result) {
        static Registration parse(String line) {
            String[] words = line.split(" ", -1);
            return new Registration(Instant.parse(words[0]), words[1], words[2]);
        }

        boolean isKept() {
            return result.equals("kept");
        }
    }

    private record Drilled(List<JsonObject> trials, List<Registration> registrations) {}

    /**
     * The registrations go through the application, and are independent of the drill's own writes.
     */
    private Drilled drillWithStudents(String arguments) throws Exception {
        Path acknowledged = Files.createTempFile(directory, "acknowledged", ".txt");
        List<JsonObject> trials =
                lab.beside(
                        "students.py register %s %s".formatted(MAIN, RECOVERY),
                        acknowledged,
                        () -> lab.drill(arguments));
        List<Registration> registrations =
                lab.must(
                                "aplomb lab exec client python3 %s/students.py check %s %s"
                                        .formatted(directory, MAIN, acknowledged))
                        .lines()
                        .map(Registration::parse)
                        .toList();
        assertThat(registrations).isNotEmpty().hasSameSizeAs(Files.readAllLines(acknowledged));
        return new Drilled(trials, registrations);
    }

    private static void assertOnlyAnnouncedLosses(
            List<Registration> registrations, JsonObject loss) {
        Instant takeover =
                registrations.stream()
                        .filter(each -> each.site().equals(RECOVERY))
                        .findFirst()
                        .orElseThrow()
                        .at();
        for (Registration each : registrations) {
            if (!each.isKept()) {
                JsonObject writes =
                        loss.getAsJsonObject(
                                each.result().equals("no-row") ? "writes" : "fileWrites");
                Instant after =
                        Instant.parse(
                                writes.getAsJsonObject("announced").get("after").getAsString());
                assertThat(each.at()).as("%s", each).isAfter(after).isBefore(takeover);
            }
        }
    }
}
