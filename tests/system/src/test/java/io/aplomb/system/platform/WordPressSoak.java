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

/**
 * Adds the job's command, a rollback and the drill to the steps of {@link WordPressTest}. The
 * README shows this drill.
 */
@RunsClusters
@Timeout(1800)
class WordPressSoak {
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
            ReadmeRecording readme = new ReadmeRecording(lab, directory);
            site.writePlugin("// the third release");
            lab.must("sed -i /start-timeout/d platform.yaml");
            assertThat(
                            readme.run(
                                    "aplomb apply --lab trial",
                                    "aplomb drill --lab trial --page " + PAGE))
                    .contains("drain, update and check", "\nPassed: ");
            readme.takePicture("The platform is redundant");
            assertThat(story.get(upload)).contains("an upload");
        } finally {
            lab.printLogsAndRemove();
        }
    }
}
