package io.aplomb.system.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.agent.BatchProgram;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsConcurrently;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the instance that the key {@code php} compiles to, with a real php-fpm. */
@SystemTest
@RunsConcurrently
@Timeout(180)
class PhpInstanceTest {
    private static final String INDEX =
            """
            <?php
            foreach (['SCRIPT_NAME', 'PATH_INFO', 'QUERY_STRING', 'HTTPS', 'SERVER_PORT', 'REMOTE_ADDR'] as $name) {
                echo $_SERVER[$name] ?? '-', ' ';
            }
            echo getenv('DATABASE_PASSWORD');
            """;

    /** A script whose output differs from its source. */
    private static final String UPLOAD = "<?php echo 'exe', 'cuted';";

    @TempDir private Path directory;
    private LocalApplication application;
    private BatchProgram server;

    @BeforeEach
    void start() throws Exception {
        RequiredPrivileges.root();
        Path root = Files.createDirectory(directory.resolve("public"));
        Path files = Files.createDirectories(directory.resolve("shared/web"));
        Files.writeString(root.resolve("index.php"), INDEX);
        Files.writeString(root.resolve("own.php"), UPLOAD);
        Files.writeString(root.resolve("count.php"), PhpSessionsTest.COUNTER);
        Files.writeString(
                root.resolve("limits.php"),
                "<?php echo ini_get('upload_max_filesize'), ' ', ini_get('post_max_size');");
        Files.writeString(root.resolve("fail.php"), "<?php missing();");
        Files.writeString(root.resolve("kill.php"), "<?php posix_kill(posix_getppid(), 9);");
        Files.writeString(root.resolve("style.css"), "p {}");
        Files.writeString(root.resolve(".env"), "hidden");
        Files.writeString(Files.createDirectory(root.resolve(".hidden")).resolve("a.php"), UPLOAD);
        for (String name : List.of("a.php", "index.php", "a.png")) {
            Files.writeString(files.resolve(name), UPLOAD);
        }
        Files.writeString(
                files.resolve(".user.ini"), "auto_prepend_file = none\nvariables_order = GP");
        Path deep = Files.createDirectory(files.resolve("deep"));
        Files.writeString(deep.resolve("a.php"), UPLOAD);
        // PHP would log its complaint about this setting to a file that the uploader has chosen.
        Files.writeString(
                deep.resolve(".user.ini"),
                "open_basedir = /var/tmp:%s/a.php\nlog_errors = on\nerror_log = %s/planted.php"
                        .formatted(deep, root));
        Files.writeString(Files.createDirectory(files.resolve(".git")).resolve("config"), "hidden");
        Files.writeString(
                Files.createDirectory(files.resolve(".well-known")).resolve("a"), "shown");
        Files.createSymbolicLink(root.resolve("linked"), files);
        Files.createSymbolicLink(directory.resolve("aplomb"), Launcher.built());
        application =
                new LocalApplication(
                        directory,
                        "php: %s, user: root, timeout: 10m, max-body: 1M, static-max-age: 1h, static: {/media: '${FILES}'}, environment: {PATH: '%s:%s', JAVA_HOME: '%s'}"
                                .formatted(
                                        root,
                                        directory,
                                        System.getenv("PATH"),
                                        System.getProperty("java.home")));
        server = application.startServer();
    }

    @AfterEach
    void stop() throws Exception {
        application.stopAll();
    }

    @Test
    void instance_runsItsOwnScriptsOnly_andEndsWithPhpFpm() throws Exception {
        checkRequests();
        checkUploads();
        checkDotFiles();
        checkHtaccess();
        checkSessions();
        checkOwnSessions();
        assertThat(application.get("/media/a.png")).contains("max-age=3600");
        assertThat(application.get("/own.php")).doesNotContain("max-age");
        assertThat(application.get("/own.php", "Content-Length: 1048577")).contains(" 413 ");
        assertThat(application.get("/limits.php")).endsWith("1M 1M");

        assertThat(application.get("/fail.php")).contains(" 500 ");
        Polling.await(
                "the error",
                () -> application.log("server").contains("missing()"),
                () -> application.log("server"));

        Files.delete(directory.resolve("public/index.php"));
        assertThat(application.get("/absent.php")).contains(" 404 ");
        assertThat(application.get("/wiki/.NET")).contains(" 404 ");

        var _ = application.get("/kill.php");
        Polling.await("the end of the instance", () -> !server.isRunning(), () -> "");
    }

    private void checkDotFiles() throws Exception {
        assertThat(application.get("/media/.well-known/a")).endsWith("shown");
        for (String path : List.of(".user.ini", "%2euser.ini", "deep/.user.ini", ".git/config")) {
            assertThat(application.get("/media/" + path)).as(path).contains(" 404 ");
        }
    }

    /** The files appear while the instance runs, as when a plugin writes them. */
    private void checkHtaccess() throws Exception {
        Path paid = Files.createDirectories(directory.resolve("shared/web/paid files/2026"));
        Files.writeString(paid.resolve("a.pdf"), "paid");
        Path data = Files.createDirectory(directory.resolve("public/data"));
        Files.writeString(data.resolve("index.php"), UPLOAD);
        List<String> paths =
                List.of(
                        "/linked/paid%20files/2026/a.pdf",
                        "/media/paid%20files/2026/a.pdf",
                        "/data/",
                        "/data/index.php/a",
                        "//%64ata/index.php");
        for (String path : paths) {
            assertThat(application.get(path)).as(path).contains(" 200 ");
        }

        Files.writeString(
                paid.resolveSibling(".htaccess"),
                "ForceType text/plain\nHeader set Content-Security-Policy sandbox");
        for (String path : paths.subList(0, 2)) {
            assertThat(application.get(path))
                    .containsIgnoringCase("Content-Type: text/plain")
                    .containsIgnoringCase("Content-Security-Policy: sandbox")
                    .endsWith("paid");
        }

        Files.writeString(paid.resolveSibling(".htaccess"), "deny from all");
        Files.writeString(data.resolve(".htaccess"), "<Files *.php>\nRequire ip 192.0.2\n</Files>");

        for (String path : paths) {
            assertThat(application.get(path)).as(path).contains(" 403 ");
        }
        assertThat(application.get("/data/", "X-Forwarded-For: 192.0.2.7")).endsWith("executed");
        assertThat(application.log("server"))
                .contains("access forbidden by " + data + "/.htaccess");

        Files.writeString(
                paid.resolve(".htaccess"),
                "Allow from all\nRewriteEngine on\nRewriteCond %{HTTPS} on\nRewriteRule (.*) /index.php?f=$1 [END]");
        assertThat(application.get(paths.getFirst(), "X-Forwarded-Proto: https"))
                .contains("/index.php - f=a.pdf on ");
        assertThat(application.get(paths.getFirst())).endsWith("paid");
    }

    private void checkSessions() throws Exception {
        Path sessions = directory.resolve("shared/web/.php-sessions-web");
        assertThat(application.get("/count.php", "X-Forwarded-For: 127.0.0.1")).endsWith("count 1");
        assertThat(sessions).as("after a health check").isEmptyDirectory();

        Path expired = sessionOfAge(sessions, "expired", Duration.ofHours(3));
        Path lasting = sessionOfAge(sessions, "lasting", Duration.ofHours(1));
        Files.writeString(
                directory.resolve("public/long.php"),
                "<?php ini_set('session.gc_maxlifetime', 7200); session_start();");
        assertThat(application.get("/long.php", "Cookie: PHPSESSID=long")).contains(" 200 ");
        Polling.await("the removal of a session", () -> !Files.exists(expired), () -> "");

        assertThat(application.get("/count.php", "Cookie: PHPSESSID=abc")).endsWith("count 1");
        assertThat(application.get("/count.php", "Cookie: PHPSESSID=abc")).endsWith("count 2");

        assertThat(sessions.resolve("sess_abc")).exists();
        assertThat(lasting).exists();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(sessions)))
                .isEqualTo("rwx------");
        for (String prefix : List.of("/linked", "/media")) {
            assertThat(application.get(prefix + "/.php-sessions-web/sess_abc")).contains(" 404 ");
        }
    }

    private void checkOwnSessions() throws Exception {
        Path sessions = Files.createDirectory(directory.resolve("sessions"));
        Files.writeString(
                directory.resolve("public/place.php"),
                """
                <?php session_save_path('%s');
                if (isset($_GET['never'])) ini_set('session.gc_probability', '0');
                session_start();
                if (isset($_GET['close'])) session_write_close();
                if (isset($_GET['due'])) touch(dirname(ini_get('auto_prepend_file')) . '/removal', time() - 601);
                """
                        .formatted(sessions));
        Path expired = sessionOfAge(sessions, "expired", Duration.ofHours(3));
        visit("", "due&never", "never");
        assertThat(expired).exists();
        visit("due");
        assertThat(expired).doesNotExist();

        expired = sessionOfAge(sessions, "expired", Duration.ofHours(3));
        visit("due&close", "close");
        assertThat(expired).doesNotExist();
        assertThat(sessions.resolve("sess_abc")).exists();
    }

    private void visit(String... queries) throws Exception {
        for (String query : queries) {
            assertThat(application.get("/place.php?" + query, "Cookie: PHPSESSID=abc"))
                    .contains(" 200 ");
        }
    }

    private static Path sessionOfAge(Path sessions, String id, Duration age) throws Exception {
        return Files.setLastModifiedTime(
                Files.createFile(sessions.resolve("sess_" + id)),
                FileTime.from(Instant.now().minus(age)));
    }

    private void checkRequests() throws Exception {
        assertThat(application.get("/a/page?b=c"))
                .endsWith("/index.php - b=c - 80 127.0.0.1 " + LocalApplication.SECRET);
        assertThat(
                        application.get(
                                "/index.php/a/b",
                                "X-Forwarded-Proto: https",
                                "X-Forwarded-For: 192.0.2.7"))
                .contains("/index.php /a/b  on 443 192.0.2.7 ");
        assertThat(application.get("/own.php")).endsWith("executed");
        assertThat(application.get("/style.css")).contains("text/css").endsWith("p {}");
        assertThat(application.get("/.env")).contains(" 404 ");
        assertThat(application.get("/.hidden/a.php/b")).contains(" 404 ");
        for (String page :
                List.of(
                        "/absent.php",
                        "/wiki/.NET",
                        "/wiki/Install.php/a",
                        "/own.php%0a",
                        "/.a/b.php")) {
            assertThat(application.get(page + "?b=c")).as(page).contains("\r\n/index.php - b=c ");
        }
        assertThat(application.get("/index.php/.NET")).contains("\r\n/index.php /.NET ");
        assertThat(application.get("/index.php/a%0ab")).contains("\r\n/index.php /a\nb ");
    }

    private void checkUploads() throws Exception {
        assertThat(application.get("/media/a.php")).endsWith(UPLOAD);
        assertThat(application.get("/linked/a.png")).endsWith(UPLOAD);
        assertThat(application.get("/linked/a.php")).contains(" 403 ");
        assertThat(application.get("/linked/deep/a.php")).contains(" 403 ");
        assertThat(directory.resolve("public/planted.php")).doesNotExist();
        for (String prefix :
                List.of("/media", "/linked", "//%6dedia", "/x/../linked", "/../shared/web")) {
            for (String rest :
                    List.of(
                            "/",
                            "/a.php",
                            "/a.php/b",
                            "/a.png/b.php",
                            "/a.png%00.php",
                            "/a%2ephp")) {
                assertThat(application.get(prefix + rest))
                        .as(prefix + rest)
                        .doesNotContain("executed");
            }
        }
    }
}
