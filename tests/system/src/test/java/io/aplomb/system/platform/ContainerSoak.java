package io.aplomb.system.platform;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.aplomb.api.platform.WritablePaths;
import io.aplomb.cluster.agent.BatchProgram;
import io.aplomb.cluster.watchdog.StopStep;
import io.aplomb.cluster.watchdog.TargetProcesses;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.linux.ProcessTable;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.Build;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.compile.OwnDirectories;
import io.aplomb.system.RunsConcurrently;
import io.aplomb.testkit.Guest;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the programs that the key {@code image} compiles to, with Podman and BusyBox. */
@SystemTest
@RunsConcurrently
@Timeout(240)
class ContainerSoak {
    /**
     * Writes the image as an archive, and as the files of a registry. Its files have two owners.
     */
    private static final String MAKE_IMAGE =
            """
            umask 022
            mkdir -p root/bin root/www root/etc root/data root/cache shared/web releases
            cp "$0" root/bin/busybox
            for name in sh cat echo grep httpd id sleep; do ln -s busybox root/bin/$name; done
            echo page >root/www/index.html
            echo brought | tee root/data/first >root/cache/first
            chown 33:33 root/www/index.html
            chown nobody: shared/web
            podman="podman --root $PWD/store --runroot $PWD/run --storage-driver vfs --events-backend none"
            tar -C root -c . | $podman import -q --change 'ENV PORT=1' --change 'VOLUME /data' --change 'CMD ["sh", "-c", "exec httpd -f -p $PORT -h /www"]' - web
            $podman save -q -o web.tar web
            $podman push -q --format v2s2 --digestfile digest web dir:registry
            chmod a+r web.tar
            """;

    @TempDir private Path directory;
    private LocalApplication application;

    @BeforeEach
    void makeImage() throws Exception {
        RequiredPrivileges.root();
        var _ = RequiredTool.path("podman");
        Files.setAttribute(directory, "unix:mode", 0755);
        shell(MAKE_IMAGE);
        application =
                new LocalApplication(
                        directory,
                        """
                        image: web.tar, user: nobody, shared: /data, scratch: /cache, release: 'echo "$DATABASE_PASSWORD" >$FILES/released; exit 3', \
                        workers: {w: "trap 'echo finished; exit' TERM; sleep 2; echo begun; sleep 600 & wait"}\
                        """);
    }

    /** Runs a script whose $0 is BusyBox. */
    private void shell(String script) throws Exception {
        Process shell =
                new ProcessBuilder("sh", "-ec", script, Guest.busybox().toString())
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor()).as(output).isZero();
    }

    @AfterEach
    void stop() throws Exception {
        application.stopAll();
    }

    @Test
    void archive_runsWithTheRightsOfTheAccount_andEndsWithItsResource() throws Exception {
        assertThat(build("build")).doesNotContain("exited");
        assertThat(
                        application.run(
                                "fill",
                                application.desired().directories().getFirst().fill().parameters()))
                .isEmpty();
        BatchProgram server = application.startServer();
        assertThat(application.get("/")).endsWith("page\n");

        checkCommands();
        checkWrites();
        checkWorker();
        fence(server);
        application.startServer().stop();
        assertThat(application.isListening()).isFalse();
        checkUnmount();
    }

    /** The containers of version 1.0.0-rc3 were writable, like those with {@code scratch: /}. */
    @Test
    void filesInAWritableContainer_areCopiedOutOfIt() throws Exception {
        application =
                new LocalApplication(
                        directory,
                        """
                        image: web.tar, user: nobody, scratch: /, command: 'echo a >/data/upload; echo b >/www/state; echo c >/cache/c; \
                        httpd -p $PORT -h /www; while echo d >/data/new$((n += 1)); do sleep 0.2; done; \
                        until echo e >/data/again; do sleep 0.2; done; echo reopened; sleep 600'\
                        """);
        assertThat(build("build")).doesNotContain("exited");
        BatchProgram server = application.startServer();
        OwnDirectories former = application.desired().directories().getFirst();
        OwnDirectories wanted =
                new OwnDirectories(
                        "web",
                        former.account(),
                        "/",
                        former.files(),
                        new WritablePaths(List.of("data"), List.of("cache")),
                        false);
        Map<String, String> save = wanted.save(List.of(former.release())).parameters();

        assertThat(application.run("save", save)).contains("left 1 file(s)");
        Polling.await(
                "a refused write",
                () -> application.log("server").contains("Permission denied"),
                () -> application.log("server"));
        assertThat(application.run("reopen", wanted.reopen(List.of(former.release())).parameters()))
                .isEmpty();
        Polling.await(
                "an accepted write",
                () -> application.log("server").contains("reopened"),
                () -> application.log("server"));
        server.stop();
        assertThat(application.run("save-again", save)).isEmpty();

        Path release = Path.of(application.relocated(former.release()));
        assertThat(directory.resolve("shared/web/data/upload")).hasContent("a");
        assertThat(directory.resolve("shared/web/data/first")).doesNotExist();
        assertThat(release.resolve(Files.readString(release.resolve(OwnDirectories.LEFT)).strip()))
                .hasContent("b");
    }

    @Test
    void imageThatStartsAsRoot_changesItsUser_andFindsItsUsualPorts() throws Exception {
        shell(
                "usermod --add-subuids 1879048192-1879113727 --add-subgids 1879048192-1879113727 nobody");
        try {
            application =
                    new LocalApplication(
                            directory,
                            """
                            image: web.tar, user: nobody, docker-compatible: true, shared: [/data, /www], scratch: /, \
                            command: "sh -c 'httpd -p 22 -h /www && httpd -p 23456 -h /www && exec httpd -f -p 80 -u 33 -h /www'", \
                            environment: {B: c, BB: d}, \
                            release: "env -u B A=b exec sh -c 'busybox chown 44 /data/first; echo $A ${B-unset} $BB $PORT; busybox wget -qO- 127.0.0.1'"\
                            """);
            assertThat(build("build")).doesNotContain("exited");
            assertThat(
                            application.run(
                                    "fill",
                                    application
                                            .desired()
                                            .directories()
                                            .getFirst()
                                            .fill()
                                            .parameters()))
                    .isEmpty();
            var _ = application.startServer();

            assertThat(application.get("/")).endsWith("page\n");
            assertThat(
                            application.run(
                                    "release",
                                    application
                                            .desired()
                                            .releases()
                                            .getFirst()
                                            .task()
                                            .parameters()))
                    .isEqualTo("b unset d 1\npage\n");
            assertThat(
                            Files.getAttribute(
                                    directory.resolve("shared/web/www/index.html"), "unix:uid"))
                    .isEqualTo(1879048192 + 32);
            assertThat(Files.getAttribute(directory.resolve("shared/web/data/first"), "unix:uid"))
                    .isEqualTo(1879048192 + 43);
            shell("ss -Hltn 'sport = 23456' | grep %lo:");
            application.stopAll();

            application =
                    new LocalApplication(directory, "image: web.tar, user: nobody, scratch: /data");
            shell("rm -r releases/*");
            assertThat(build("plain")).doesNotContain("exited");
            var _ = application.startServer();
            assertThat(application.get("/")).endsWith("page\n");
        } finally {
            // usermod refuses this while any process of the account runs.
            shell("sed -i /^nobody:1879048192:/d /etc/subuid /etc/subgid");
        }
    }

    @Test
    void volume_thatNoKeyNames_failsTheBuild() throws Exception {
        application =
                new LocalApplication(directory, "image: web.tar, user: nobody, scratch: /dat");

        assertThat(build("build")).contains("the image keeps data in /data", "exited with status");
    }

    @Test
    void registry_isAskedForTheDigest_andAnotherManifestIsRefused() throws Exception {
        HttpServer registry =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        registry.createContext("/v2/", this::serve);
        registry.start();
        try {
            String host = "127.0.0.1:" + registry.getAddress().getPort();
            Path settings =
                    Files.writeString(
                            directory.resolve("registries.conf"),
                            "[[registry]]\nlocation = '%s'\ninsecure = true\n".formatted(host));
            Files.setAttribute(settings, "unix:mode", 0644);
            String keys =
                    "image: '%s/web:1@%s', command: 'httpd -f -p $PORT -h /', user: nobody, scratch: /data, environment: {CONTAINERS_REGISTRIES_CONF: %s}";
            application =
                    new LocalApplication(
                            directory, keys.formatted(host, "sha256:" + "0".repeat(64), settings));
            assertThat(build("wrong")).contains("does not match", "exited with status");

            application =
                    new LocalApplication(
                            directory,
                            keys.formatted(
                                    host, Files.readString(directory.resolve("digest")), settings));
            assertThat(build("right")).doesNotContain("exited");
        } finally {
            registry.stop(0);
        }
        var _ = application.startServer();
        assertThat(application.get("/www/")).endsWith("page\n");
    }

    /** Answers every request for a manifest with the same one. */
    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            String name = path.contains("/blobs/") ? path.replaceFirst(".*:", "") : "manifest.json";
            byte[] body = Files.readAllBytes(directory.resolve("registry").resolve(name));
            exchange.getResponseHeaders()
                    .set("Content-Type", "application/vnd.docker.distribution.manifest.v2+json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    /** Copies the archive and runs the build, as {@code apply} does on a machine. */
    private String build(String name) throws Exception {
        for (Artifact each : application.desired().artifacts().getOrDefault("n1", Set.of())) {
            Files.createLink(createParent(each), directory.resolve(each.source()));
        }
        Build build = application.desired().builds().getFirst();
        Path result = createParent(build.result());
        for (Path each : List.of(result, result.resolveSibling(Build.BROUGHT))) {
            SystemAccount.named("nobody").createDirectory(each, "rwx------");
        }
        return application.run(name, build.task().parameters());
    }

    private Path createParent(Artifact artifact) throws IOException {
        Path path = Path.of(application.relocated(artifact.path()));
        Path parent = Files.createDirectory(path.getParent());
        Files.setAttribute(parent, "unix:gid", SystemAccount.named("nobody").gid());
        Files.setAttribute(parent, "unix:mode", 0750);
        return path;
    }

    private void checkCommands() throws Exception {
        assertThat(
                        application.run(
                                "release",
                                application.desired().releases().getFirst().task().parameters()))
                .isEqualTo("exited with status 3");
        Path released = directory.resolve("shared/web/released");
        assertThat(released).hasContent(LocalApplication.SECRET);
        assertThat(Files.getOwner(released).getName()).isEqualTo("nobody");

        Instance instance = application.desired().instances().getFirst();
        Map<String, String> parameters = new HashMap<>(instance.definition().parameters());
        parameters.put(
                "command",
                instance.commandFor(
                        List.of(
                                "sh",
                                "-c",
                                "cat /proc/self/status /proc/self/oom_score_adj; httpd -f -p 8404")));
        assertThat(application.run("run", parameters))
                .contains(
                        "CapBnd:\t0000000000000000",
                        "NoNewPrivs:\t1",
                        "\n900\n",
                        "bind: Operation not permitted");
    }

    private void checkWrites() throws Exception {
        Instance instance = application.desired().instances().getFirst();
        Map<String, String> parameters = new HashMap<>(instance.definition().parameters());
        String script =
                "for d in data cache tmp www; do echo new >>/$d/first; done; cat /cache/first /tmp/first";
        parameters.put("command", instance.commandFor(List.of("sh", "-c", script)));
        for (String run : List.of("first", "second")) {
            assertThat(application.run(run, parameters))
                    .contains("/www/first: Read-only file system", "brought\nnew\nnew\n")
                    .doesNotContain("new\nnew\nnew");
        }
        assertThat(directory.resolve("shared/web/data/first")).hasContent("brought\nnew\nnew");
    }

    private void checkWorker() throws Exception {
        BatchProgram worker =
                application.start(
                        "worker",
                        application.desired().background().getFirst().definition().parameters());
        Polling.await(
                "the worker",
                () -> application.log("worker").contains("begun"),
                () -> application.log("worker"));
        for (int pid : ProcessTable.pids()) {
            ProcessTable.find(pid)
                    .ifPresent(each ->
                            assertThat(String.join(" ", each.commandLine()))
                                    .doesNotContain(LocalApplication.SECRET));
        }
        worker.stop();
        assertThat(application.log("worker")).contains("finished");
    }

    private void checkUnmount() throws Exception {
        shell("mount -t tmpfs tmpfs shared/web; mkdir shared/web/data");
        BatchProgram server;
        try {
            server = application.startServer();
        } finally {
            shell("umount -l shared/web");
        }
        Polling.await("the end of the container", () -> !server.isRunning(), () -> "");
    }

    /** Kills the control group alone, as the watchdog does when the node has lost its lease. */
    private void fence(BatchProgram server) throws Exception {
        StopStep.Kill kill =
                (StopStep.Kill) server.emergencyStopPlan().orElseThrow().stop().getFirst();
        TargetProcesses.killAtOnce(kill.target());
        Polling.await(
                "the end of the container",
                () -> !application.isListening() && !server.isRunning(),
                () -> "");
    }
}
