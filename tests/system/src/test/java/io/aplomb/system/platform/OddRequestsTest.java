package io.aplomb.system.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.platform.compile.Instance;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsConcurrently;
import io.aplomb.testkit.HostileRequests;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that no request gets a 500 from the entry and the web servers that a platform generates.
 */
@SystemTest
@RunsConcurrently
@Timeout(300)
class OddRequestsTest {
    private static final int REQUESTS = 1_500;

    @TempDir private Path directory;
    private Path root;

    @SuppressWarnings("NullAway.Init") // set by compile
    private LocalApplication application;

    @BeforeEach
    void writeFiles() throws IOException {
        RequiredPrivileges.root();
        root = Files.createDirectory(directory.resolve("public"));
        Files.createDirectories(directory.resolve("shared/web"));
        Files.writeString(root.resolve("index.php"), "<?php echo 'page';");
        Files.writeString(Files.createDirectory(root.resolve("d")).resolve("a.css"), "p {}");
        Files.createSymbolicLink(directory.resolve("aplomb"), Launcher.built());
    }

    @AfterEach
    void stop() throws Exception {
        application.stopAll();
    }

    @Test
    void phpInstance_directlyAndThroughTheEntry_neverAnswers500() throws Exception {
        compile("php: " + root);
        application.startServer();
        int entry = startEntry("/");
        HostileRequests requests =
                new HostileRequests("/", "/index.php", "/a?", "/d", "/d/a.css", "/media/");

        assertThat(requests.internalErrors(application.port(), REQUESTS)).isEmpty();
        assertThat(requests.internalErrors(entry, REQUESTS)).isEmpty();
        assertThat(status(entry, "/")).isEqualTo(200);
    }

    @Test
    void fileServer_throughTheEntry_neverAnswers500() throws Exception {
        compile("command: sleep 1");
        Instance files = application.desired().instances().getLast();
        start("files", files.definition().parameters());
        int entry = startEntry("/media/d/a.css");
        HostileRequests requests = new HostileRequests("/media/", "/media/d", "/media/d/a.css");

        assertThat(requests.internalErrors(entry, REQUESTS)).isEmpty();
        assertThat(status(entry, "/media/d/a.css")).isEqualTo(200);
    }

    private void compile(String program) throws IOException {
        application =
                new LocalApplication(
                        directory,
                        "%s, user: root, static: {/media: %s}, environment: {PATH: '%s:%s', JAVA_HOME: '%s'}"
                                .formatted(
                                        program,
                                        root,
                                        directory,
                                        System.getenv("PATH"),
                                        System.getProperty("java.home")));
    }

    /** Starts the generated balancer on a free port, and returns that once a page is served. */
    private int startEntry(String page) throws Exception {
        int port = Ports.free();
        Path file = application.writeEntry(port);
        Files.writeString(file, Files.readString(file).replace("option hold 10s", ""));
        start("entry", Map.of("command", "exec aplomb proxy -db -f " + file));
        Polling.await(
                "the page",
                () -> status(port, page) == 200,
                () -> application.log("entry") + application.log("files"));
        return port;
    }

    /** Starts a program whose command finds the launcher in its search path. */
    private void start(String name, Map<String, String> parameters) throws Exception {
        Map<String, String> local = new HashMap<>(parameters);
        String exports =
                "export PATH=%s:$PATH JAVA_HOME=%s; "
                        .formatted(directory, System.getProperty("java.home"));
        local.put("command", exports + parameters.get("command"));
        application.start(name, local);
    }

    private static int status(int port, String page) {
        try {
            URI address = URI.create("http://127.0.0.1:" + port + page);
            return ((HttpURLConnection) address.toURL().openConnection()).getResponseCode();
        } catch (IOException _) {
            return 0;
        }
    }
}
