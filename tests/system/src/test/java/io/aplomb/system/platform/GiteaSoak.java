package io.aplomb.system.platform;

import static io.aplomb.system.platform.ApplicationStory.APP;
import static io.aplomb.system.platform.ApplicationStory.APPLY;
import static io.aplomb.system.platform.ApplicationStory.SITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.system.RunsClusters;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Deploys and operates Gitea as an image, from the example's file. */
@RunsClusters
@Timeout(1800)
class GiteaSoak {
    private static final String GITEA = "/var/cache/aplomb-tests/gitea/bin/gitea";
    private static final String MAKE_IMAGE = "./make-image " + GITEA;
    private static final String REPOSITORY = "http://ada:lovelace1815@192.0.2.100/ada/notes.git";
    private static final String GIT =
            "aplomb lab exec client git -c user.name=Ada -c user.email=ada@example.org ";

    @TempDir private Path directory;
    private PlatformLab lab;
    private ApplicationStory story;

    @BeforeEach
    void prepare() throws Exception {
        assumeTrue(Files.exists(Path.of(GITEA)), "run tests/soak/install-gitea");
        lab = new PlatformLab(directory);
        story = new ApplicationStory(lab);
    }

    @Test
    void gitea_isInstalledUpdatedAndDrilled() throws Exception {
        try {
            lab.copy("examples/platforms/gitea/.", ".");
            lab.must(MAKE_IMAGE);
            story.up();
            push();
            // This page needs the database, and costs little enough for two processors.
            lab.drill("--page /api/healthz");
            lab.underLoad(
                    SITE + "/ada",
                    () -> {
                        release("s/^\\[server]/APP_NAME = Second release\\n&/");
                        lab.must(APPLY);
                        release("s/= postgres/= unknown/");
                        assertThat(story.applyBroken()).contains("unknown").doesNotContain("drain");
                        return story.rollBack("git", "/", "Second release");
                    });
            assertThat(story.get("/ada/notes/raw/branch/main/note.txt")).contains("a note");
        } finally {
            lab.printLogsAndRemove();
        }
    }

    /** Creates the first user and a repository, and pushes a commit. */
    private void push() throws Exception {
        assertThat(
                        lab.must(
                                APP
                                        + "run git -- gitea admin user create --admin --username ada --password lovelace1815 --email ada@example.org"))
                .contains("successfully created");
        story.curl("-u ada:lovelace1815 -d name=notes", "/api/v1/user/repos");
        lab.must(
                "git init -q -b main notes && echo 'a note' >notes/note.txt && git -C notes add .");
        lab.must(GIT + "-C %s/notes commit -m First".formatted(directory));
        lab.must(GIT + "-C %s/notes push %s main".formatted(directory, REPOSITORY));
    }

    /** Makes an image with other settings. */
    private void release(String edit) throws Exception {
        lab.must("sed -i '%s' root/usr/local/bin/gitea && %s".formatted(edit, MAKE_IMAGE));
    }
}
