package io.aplomb.balancer.engine;

import io.aplomb.testkit.RequiredTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The real nginx, serving the contents of an {@code http} block. */
record RunningNginx(Process process) implements AutoCloseable {
    /** Starts it in a new subdirectory, and waits until it listens on the port. */
    static RunningNginx start(Path directory, String http, int port)
            throws IOException, InterruptedException {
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
            EchoServers.awaitPort(port, nginx.process, log);
        } catch (AssertionError failed) {
            nginx.close();
            throw failed;
        }
        return nginx;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
