package io.aplomb.cache.varnishd;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Polling;
import io.aplomb.testkit.RequiredTool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;

/** The real nginx, serving the contents of an {@code http} block. */
record RunningNginx(Process process) implements AutoCloseable {
    /** Starts it in a new subdirectory, and waits until it listens on the port. */
    static RunningNginx start(Path directory, String http, int port) throws Exception {
        Path home = Files.createTempDirectory(directory, "nginx");
        Files.writeString(home.resolve("site.conf"), http);
        Path main =
                Files.writeString(
                        home.resolve("main.conf"),
                        """
                        daemon off;
                        master_process off;
                        user root;
                        pid %1$s/pid;
                        error_log %1$s/error.log;
                        events {}
                        http {
                            access_log off;
                            client_body_temp_path %1$s/body;
                            proxy_temp_path %1$s/proxy;
                            fastcgi_temp_path %1$s/fastcgi;
                            uwsgi_temp_path %1$s/uwsgi;
                            scgi_temp_path %1$s/scgi;
                            include %1$s/site.conf;
                        }
                        """
                                .formatted(home));
        Path log = home.resolve("out.log");
        RunningNginx nginx =
                new RunningNginx(
                        new ProcessBuilder(
                                        RequiredTool.path("nginx").toString(),
                                        "-p",
                                        home.toString(),
                                        "-e",
                                        home.resolve("error.log").toString(),
                                        "-c",
                                        main.toString())
                                .redirectErrorStream(true)
                                .redirectOutput(log.toFile())
                                .start());
        try {
            Polling.await(
                    "nginx listens",
                    () -> !nginx.process.isAlive() || isListening(port),
                    log::toString);
            assertThat(nginx.process.isAlive()).as(Files.readString(log)).isTrue();
        } catch (AssertionError failed) {
            nginx.close();
            throw failed;
        }
        return nginx;
    }

    private static boolean isListening(int port) {
        try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
