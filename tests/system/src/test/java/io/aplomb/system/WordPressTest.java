package io.aplomb.system;

import static io.aplomb.system.ApplicationStory.SITE;
import static io.aplomb.system.WordPressSite.PAGE;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Deploys and updates Debian's WordPress, from the example's file, and replaces a machine. */
@RunsClusters
@Isolated("its three machines need both processors")
@Timeout(1200)
class WordPressTest {
    @TempDir private Path directory;

    @Test
    void wordPress_throughTwoReleasesAndAReplacement_failsNoRequest() throws Exception {
        PlatformLab lab = new PlatformLab(directory);
        WordPressSite site = new WordPressSite(lab, directory);
        try {
            site.install();
            String upload = site.upload();
            lab.underLoad(
                    SITE + PAGE,
                    () -> {
                        site.releaseAgain();
                        return site.releaseBroken();
                    });
            ApplicationStory story = new ApplicationStory(lab);
            assertThat(story.get(upload)).contains("an upload");

            lab.reinstall("trial", "node2", "node1");
            lab.underLoad(
                    SITE + PAGE,
                    () ->
                            lab.must(
                                    "aplomb lab exec node1 env -C \"$PWD\" aplomb machine replace node2"));
            lab.switchOver("node2");
            assertThat(story.get("/")).contains("<title>Trial");
            lab.must("grep 'an upload' labs/trial/node2/root/srv/files/brick/blog/*/*/note.txt");
        } finally {
            lab.printLogsAndRemove();
        }
    }
}
