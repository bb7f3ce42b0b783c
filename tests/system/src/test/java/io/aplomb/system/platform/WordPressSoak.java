package io.aplomb.system.platform;

import static io.aplomb.system.platform.ApplicationStory.APP;
import static io.aplomb.system.platform.ApplicationStory.SITE;
import static io.aplomb.system.platform.WordPressSite.PAGE;
import static io.aplomb.system.platform.WordPressSite.SECOND_RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.system.RunsClusters;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Adds the job's command, a rollback and the drill to the steps of {@link WordPressTest}. */
@RunsClusters
@Timeout(1800)
class WordPressSoak {
    /**
     * A script that only connects to the database. Beside the lab, two processors cannot render the
     * drill's 20 pages a second.
     */
    private static final String CHEAP_PAGE = "/wp-includes/ms-files.php";

    @TempDir private Path directory;

    @Test
    void wordPress_isInstalledUpdatedAndDrilled() throws Exception {
        PlatformLab lab = new PlatformLab(directory);
        ApplicationStory story = new ApplicationStory(lab);
        WordPressSite site = new WordPressSite(lab, directory);
        try {
            site.install();
            lab.must(APP + "run blog -- php public/wp-cron.php");
            String upload = site.upload();
            lab.underLoad(
                    SITE + PAGE,
                    () -> {
                        site.releaseAgain();
                        assertThat(site.releaseBroken()).contains("has the status 500");
                        return story.rollBack("blog", PAGE, SECOND_RELEASE);
                    });
            assertThat(lab.must(APP + "logs blog --since 1h --source server | grep -m 1 Fatal"))
                    .contains("missing_function");
            lab.drill("--page " + CHEAP_PAGE);
            assertThat(story.get(upload)).contains("an upload");
        } finally {
            lab.printLogsAndRemove();
        }
    }
}
