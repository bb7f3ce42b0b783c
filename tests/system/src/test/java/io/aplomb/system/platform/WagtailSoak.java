package io.aplomb.system.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonObject;
import io.aplomb.system.RunsClusters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Deploys and operates the project that {@code wagtail start} creates, from the example's file. */
@RunsClusters
@Timeout(1800)
class WagtailSoak {
    private static final String WAGTAIL = "/var/cache/aplomb-tests/wagtail";
    private static final String SITE = "http://192.0.2.100";
    private static final String APP = "aplomb lab exec node2 aplomb app ";
    private static final String APPLY = "aplomb apply --lab trial";
    private static final int SWITCHOVERS = 10;

    @TempDir private Path directory;
    private PlatformLab lab;

    @BeforeEach
    void prepare() throws Exception {
        assumeTrue(Files.exists(Path.of(WAGTAIL)), "run tests/soak/install-wagtail");
        lab = new PlatformLab(directory);
    }

    @Test
    void wagtail_isInstalledUpdatedAndDrilled() throws Exception {
        try {
            install();
            switchOver();
            useCommands();
            lab.underLoad(
                    SITE + "/",
                    () -> {
                        releaseAgain();
                        releaseBrokenMigration();
                        return rollBack();
                    });
            JsonObject sessions = lab.drill("").getFirst().getAsJsonObject("sessions");
            assertThat(sessions.get("moved").getAsInt()).isPositive();
            assertThat(sessions.get("closed").getAsInt()).isZero();
            checkJob();
        } finally {
            lab.printLogsAndRemove();
        }
    }

    private void install() throws Exception {
        lab.copy("examples/platforms/wagtail/.", ".");
        lab.must(WAGTAIL + "/bin/wagtail start cms && cp local.py cms/cms/settings");
        // Without its health checks, Django fails a request for each session that is closed.
        lab.must(
                "sed -i 's/, conn_health_checks=True//' cms/cms/settings/local.py && grep -F '(conn_max_age=600)' cms/cms/settings/local.py");
        // The job runs every minute, and prints that minute.
        lab.must(
                "sed -i 's,/opt/wagtail,%s,; s,\\*/10,*,; s,python manage.py publish,date +minute-%%H%%M \\&\\& &,' platform.yaml"
                        .formatted(WAGTAIL));
        // The build turns the timeline off, from which the drill takes its counts of sessions.
        assertThat(lab.must("env -u APLOMB_EVENTS aplomb lab up platform.yaml --name trial"))
                .contains("static files copied", "Applying wagtailcore.");
        assertThat(get("/static/css/welcome_page.css")).contains("text/css");
    }

    private String get(String path) throws Exception {
        return new ApplicationStory(lab).get(path);
    }

    private void switchOver() throws Exception {
        String timeline =
                lab.underLoad(
                        SITE + "/",
                        () -> {
                            for (int i = 0; i < SWITCHOVERS; i++) {
                                lab.switchOver(i % 2 == 0 ? "node2" : "node1");
                            }
                            return lab.must("env -u APLOMB_EVENTS aplomb timeline");
                        });
        assertThat(timeline)
                .contains("database session(s) moved")
                .doesNotContain("session(s) closed");
    }

    private void useCommands() throws Exception {
        assertThat(
                        lab.must(
                                APP
                                        + "run cms -- python manage.py createsuperuser --noinput --username ada --email ada@example.org"))
                .contains("Superuser created");
        assertThat(
                        lab.run(
                                "echo upload | "
                                        + APP
                                        + "run cms -- sh -c 'mkdir media/images; cat >media/images/a.txt; id -un; exit 7' 2>errors"))
                .isEqualTo(new PlatformLab.Outcome(7, "app-cms\n"));
        assertThat(get("/media/images/a.txt")).contains("upload");
        lab.must(
                APP
                        + "run cms -- python manage.py shell -c 'from wagtail.tasks import update_reference_index_task as task;"
                        + " task.using(backend=\"queue\").enqueue(\"home\", \"homepage\", 3)'");
        assertThat(lab.must(APP + "logs cms --source access")).contains("GET /media/images/a.txt");
        assertThat(lab.must(APP + "logs cms --since 1h --source server"))
                .contains("node1 server-8080", "node2 server-8080");
    }

    private void releaseAgain() throws Exception {
        lab.must(
                "cp wagtail_migration.py cms/home/migrations/0003_second.py && sed -i 's/<head>/&<!-- second -->/' cms/cms/templates/base.html");
        assertThat(lab.must(APPLY)).containsOnlyOnce("Applying home.0003_second");
        assertThat(get("/")).contains("<!-- second -->");
        assertThat(lab.must(APP + "logs cms --source worker"))
                .contains("update_reference_index_task", "shutting down gracefully");
    }

    private void releaseBrokenMigration() throws Exception {
        lab.must(
                "sed s/0002_create_homepage/0003_second/ wagtail_migration.py >cms/home/migrations/0004_broken.py");
        assertThat(new ApplicationStory(lab).applyBroken())
                .contains("\"second_release\" already exists")
                .doesNotContain("drain");
    }

    private String rollBack() throws Exception {
        return new ApplicationStory(lab).rollBack("cms", "/", "<!-- second -->");
    }

    private void checkJob() throws Exception {
        lab.must(APP + "jobs cms");
        List<String> minutes =
                lab.must(APP + "logs cms --since 1h --source job | grep -o 'minute-.*'")
                        .lines()
                        .toList();
        assertThat(minutes).hasSizeGreaterThan(1).doesNotHaveDuplicates();
    }
}
