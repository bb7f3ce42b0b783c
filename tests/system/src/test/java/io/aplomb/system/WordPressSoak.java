package io.aplomb.system;

import static io.aplomb.system.ApplicationStory.APP;
import static io.aplomb.system.ApplicationStory.APPLY;
import static io.aplomb.system.ApplicationStory.SITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Deploys and operates Debian's WordPress, from the example's file. */
@RunsClusters
@Timeout(1800)
class WordPressSoak {
    private static final String PLUGINS = "site/public/wp-content/mu-plugins";

    /** A page that needs the database, and costs less than the theme's. */
    private static final String PAGE = "/wp-login.php";

    @TempDir private Path directory;
    private PlatformLab lab;
    private ApplicationStory story;

    @BeforeEach
    void prepare() throws Exception {
        assumeTrue(
                Files.exists(Path.of("/usr/share/wordpress")), "run tests/soak/install-wordpress");
        lab = new PlatformLab(directory);
        story = new ApplicationStory(lab);
    }

    @Test
    void wordPress_isInstalledUpdatedAndDrilled() throws Exception {
        try {
            install();
            String upload = upload();
            lab.underLoad(
                    SITE + PAGE,
                    () -> {
                        release("header(\"X-Release: second\");");
                        lab.must(APPLY);
                        release("missing_function();");
                        assertThat(story.applyBroken())
                                .contains("has the status 500", "rolled back");
                        return story.rollBack("blog", PAGE, "x-release: second");
                    });
            assertThat(lab.must(APP + "logs blog --since 1h --source server | grep -m 1 Fatal"))
                    .contains("missing_function");
            lab.drill("--page " + PAGE);
            assertThat(story.get(upload)).contains("an upload");
        } finally {
            lab.printLogsAndRemove();
        }
    }

    private void install() throws Exception {
        lab.copy("examples/platforms/wordpress/.", ".");
        // The broken release is given up after this time.
        lab.must("sed -i 's/^    php: public/&\\n    start-timeout: 30/' platform.yaml");
        story.up();
        story.curl(
                "-d 'weblog_title=Trial&user_name=ada&admin_password=lovelace&admin_password2=lovelace&admin_email=ada@example.org'",
                "/wp-admin/install.php?step=2");
        assertThat(story.get("/")).contains("<title>Trial");
        assertThat(story.get("/wp-includes/css/buttons.css")).contains("text/css");
        lab.must(APP + "run blog -- php public/wp-cron.php");
    }

    /** Uploads a file as the first user, and returns its path. */
    private String upload() throws Exception {
        String session = "-b %1$s/cookies -c %1$s/cookies ".formatted(directory);
        assertThat(story.curl(session + "-d 'log=ada&pwd=lovelace'", "/wp-login.php"))
                .contains("wordpress_logged_in");
        String nonce =
                story.curl(session, "/wp-admin/admin-ajax.php?action=rest-nonce")
                        .lines()
                        .toList()
                        .getLast();
        assertThat(
                        story.curl(
                                session
                                        + "-H 'X-WP-Nonce: %s' -H 'Content-Type: text/plain' -H 'Content-Disposition: attachment; filename=note.txt' -d 'an upload'"
                                                .formatted(nonce),
                                "/?rest_route=/wp/v2/media"))
                .contains(" 201 ");
        String path =
                "/wp-content/uploads/"
                        + lab.must(
                                        APP
                                                + "run blog -- sh -c 'cd $FILES; echo \"<?php echo 1;\" >a.php; ls */*/note.txt'")
                                .strip();
        assertThat(story.get(path) + story.get(path)).contains("an upload");
        assertThat(
                        lab.run(
                                        "aplomb lab exec client curl -si %s/wp-content/uploads/a.php"
                                                .formatted(SITE))
                                .output())
                .contains(" 403 ");
        return path;
    }

    private void release(String plugin) throws Exception {
        lab.must("mkdir -p %1$s && echo '<?php %2$s' >%1$s/trial.php".formatted(PLUGINS, plugin));
    }
}
