package io.aplomb.system;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.linux.Processes;
import io.aplomb.testkit.ProjectDirectory;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests ./aplomb as a user invokes it. */
@Timeout(300)
@SystemTest
class LauncherTest {
    /**
     * The distance between an entry's CRC-32 and its name in a jar's index (APPNOTE.TXT, 4.3.12).
     */
    private static final int CHECKSUM_BEFORE_NAME_BYTES = 30;

    private static final Path LAUNCHER = ProjectDirectory.root().resolve("aplomb");

    @TempDir private Path directory;

    private record Result(int exitCode, String out, String err) {}

    @BeforeAll
    static void builtOnce() {
        Launcher.built();
    }

    @Test
    void launcher_throughAChainOfLinksFromAnotherDirectory_findsItsHome() throws Exception {
        Path far = Files.createSymbolicLink(directory.resolve("far link"), LAUNCHER);
        Path near = Files.createSymbolicLink(directory.resolve("near"), Path.of("far link"));
        assertThat(far).exists();
        Result result = run(Map.of(), near.toString(), "--version");
        assertThat(result.out()).startsWith("aplomb ");
        assertThat(result.exitCode()).isZero();
    }

    @Test
    void escapeSequenceInAMessage_isNeutralized() throws Exception {
        Result result = run(Map.of(), LAUNCHER.toString(), "none\033[2J");
        assertThat(result.err()).contains("none?[2J").doesNotContain("\033");
    }

    @Test
    void launcher_foundOnPath_works() throws Exception {
        Files.createSymbolicLink(directory.resolve("aplomb"), LAUNCHER);
        Result result =
                run(
                        Map.of("PATH", directory + ":/usr/bin:/bin"),
                        "/bin/sh",
                        "-c",
                        "aplomb proxy -v");
        assertThat(result.out()).startsWith("Aplomb version ");
    }

    @Test
    void launcher_calledHaproxy_isTheProxy() throws Exception {
        Path haproxy = Files.createSymbolicLink(directory.resolve("haproxy"), LAUNCHER);
        Result result = run(Map.of(), haproxy.toString(), "-v");
        assertThat(result.out()).startsWith("Aplomb version ");
        assertThat(result.exitCode()).isZero();
    }

    @Test
    void launcher_calledKeepalived_isTheVirtualIp() throws Exception {
        Path keepalived = Files.createSymbolicLink(directory.resolve("keepalived"), LAUNCHER);
        Path file = Files.writeString(directory.resolve("k.conf"), "vrrp_instance V {\n}\n");
        Result result = run(Map.of(), keepalived.toString(), "-t", "-f", file.toString());
        assertThat(result.err()).contains("k.conf:1");
        assertThat(result.exitCode()).isEqualTo(1);
    }

    @Test
    void link_namedCrmSimulate_isTheScheduler() throws Exception {
        Path simulate = Files.createSymbolicLink(directory.resolve("crm_simulate"), LAUNCHER);
        Path state =
                Files.writeString(
                        directory.resolve("cib.xml"),
                        """
                        <cib validate-with="none"><configuration><crm_config/><nodes/><resources/>
                        <constraints/></configuration><status/></cib>
                        """);
        Result result = run(Map.of(), simulate.toString(), "-Sx", state.toString());
        assertThat(result.exitCode()).isZero();
        assertThat(result.out())
                .startsWith("Current cluster status:\n")
                .contains("\nTransition Summary:\n", "\nRevised Cluster Status:\n");
    }

    @Test
    void arguments_withBlanksQuotesAndNonAscii_arriveAsTheyAre() throws Exception {
        for (String name :
                List.of(
                        "two  words",
                        "it's \"quoted\" $HOME `x` \\",
                        "",
                        "*",
                        "caf\u00e9 \u65e5\u672c")) {
            Result result =
                    run(
                            Map.of("LC_ALL", "C"),
                            LAUNCHER.toString(),
                            "proxy",
                            "-c",
                            "-f",
                            "missing/" + name);
            assertThat(result.err()).contains("missing/" + name + " : No such file or directory");
            assertThat(result.exitCode()).isEqualTo(1);
        }
    }

    @Test
    void exitCode_ofInvalidArguments_isOne() throws Exception {
        Result result = run(Map.of(), LAUNCHER.toString(), "no-such-command");
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.err()).contains("'no-such-command'");
    }

    @Test
    void javaOptions_ofTheUser_reachTheJvm() throws Exception {
        Result result =
                run(
                        Map.of("APLOMB_JAVA_OPTS", "-XshowSettings:properties"),
                        LAUNCHER.toString(),
                        "proxy",
                        "-v");
        assertThat(result.err()).contains("Property settings:");
        assertThat(result.exitCode()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "proxy, -v, '', G1",
        "completion, bash, '', Serial",
        "proxy, -v, -XX:+UseSerialGC, Serial",
        "completion, bash, -XX:+UseParallelGC, Parallel"
    })
    void collector_unlessTheUserNamesOne_suitsTheCommand(
            String command, String option, String options, String collector) throws Exception {
        Result result =
                run(
                        Map.of("APLOMB_JAVA_OPTS", options + " -Xlog:gc"),
                        LAUNCHER.toString(),
                        command,
                        option);
        assertThat(result.out()).contains("Using " + collector);
        assertThat(result.exitCode()).isZero();
    }

    @Test
    void memoryLimit_ofTheProxy_isSharedByHeapAndBuffers() throws Exception {
        Result result =
                run(
                        Map.of("APLOMB_JAVA_OPTS", "-XX:+PrintCommandLineFlags"),
                        LAUNCHER.toString(),
                        "proxy",
                        "-m",
                        "256",
                        "-v");
        assertThat(result.out()).contains("MaxHeapSize=134217728", "MaxDirectMemorySize=134217728");
    }

    @Test
    void launcher_withoutAnyJdk_explainsWhatToInstall() throws Exception {
        Path bin = Files.createDirectory(directory.resolve("bin"));
        Path copy = Files.createDirectories(directory.resolve("copy/build-tools"));
        for (String script : List.of("find-jdk.sh", "launch.sh", "build-jar.sh")) {
            String text =
                    Files.readString(ProjectDirectory.root().resolve("build-tools/" + script));
            Files.writeString(copy.resolve(script), text.replace("/usr/lib/jvm", bin.toString()));
        }
        Path launcher = Files.copy(LAUNCHER, directory.resolve("copy/aplomb"));
        Result result =
                run(
                        Map.of("PATH", bin.toString(), "JAVA_HOME", ""),
                        "/bin/sh",
                        launcher.toString(),
                        "--version");
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.err()).contains("Java 25 is needed", "JAVA_HOME");
    }

    @Test
    void cache_isTrainedOnRequestsThatWereAnswered() {
        Path target = Launcher.built().resolveSibling("app/target");
        assertThat(target.resolve("training/log"))
                .content()
                .contains("client/front succeeded", "TLSv1.3");
        assertThat(Launcher.caches().resolve("proxy.aot")).isNotEmptyFile();
    }

    @Test
    void cache_ofAJarWithAnotherEntryOfTheSameSizeAndTime_isNotUsed() throws Exception {
        Path target = Files.createDirectories(directory.resolve("app/target"));
        Path jar = Launcher.copyJar(target);
        Files.createSymbolicLink(
                target.resolve(Launcher.caches().getFileName()), Launcher.caches());
        Files.createSymbolicLink(
                directory.resolve("build-tools"), LAUNCHER.resolveSibling("build-tools"));
        String launcher = Files.copy(LAUNCHER, directory.resolve("aplomb")).toString();
        Map<String, String> flags = Map.of("APLOMB_JAVA_OPTS", "-XX:+PrintCommandLineFlags");
        assertThat(run(flags, "/bin/sh", launcher, "--version").out()).contains("-XX:AOTCache=");

        FileTime modified = Files.getLastModifiedTime(jar);
        byte[] bytes = Files.readAllBytes(jar);
        int name =
                new String(bytes, StandardCharsets.ISO_8859_1)
                        .lastIndexOf("io/aplomb/app/Main.class");
        bytes[name - CHECKSUM_BEFORE_NAME_BYTES]++;
        Files.setLastModifiedTime(Files.write(jar, bytes), modified);

        Result result = run(flags, "/bin/sh", launcher, "--version");
        assertThat(result.out()).contains("aplomb ").doesNotContain("-XX:AOTCache=");
    }

    @Test
    void process_ofTheProgram_isTheLaunchersOwn() throws Exception {
        // The shell has exec'd java: the PID is the same, and no parent shell remains.
        Process program =
                new ProcessBuilder(
                                "/bin/sh",
                                "-c",
                                "echo $$; exec \"$0\" proxy -vv",
                                LAUNCHER.toString())
                        .directory(directory.toFile())
                        .start();
        String out = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(out).startsWith(program.pid() + "\nAplomb version ");
        assertThat(program.waitFor(10, SECONDS)).isTrue();
    }

    @Test
    void proxy_starting_setsItsProcessNameOnlyOnceItListens() throws Exception {
        Path haproxy = Files.createSymbolicLink(directory.resolve("haproxy"), LAUNCHER);
        Path configuration = directory.resolve("fifo");
        assertThat(new ProcessBuilder("mkfifo", configuration.toString()).start().waitFor())
                .isZero();
        Path listener = directory.resolve("listener");
        Process proxy =
                new ProcessBuilder(haproxy.toString(), "-db", "-f", configuration.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("said").toFile())
                        .start();
        Path name = Path.of("/proc/" + proxy.pid() + "/comm");
        try (var writer = Files.newBufferedWriter(configuration)) {
            // It is still reading its configuration, so it is not listening yet.
            assertThat(name).content().isNotEqualTo("haproxy\n");
            assertThat(name.resolveSibling("status"))
                    .content()
                    .as("SIGINT, the second bit, is not caught yet")
                    .containsPattern("SigCgt:.*[014589cd]\n");
            writer.write(
                    "defaults\n  timeout client 1s\nfrontend f\n  bind unix@%s\n"
                            .formatted(listener));
        }
        try {
            // The name that pidof matches.
            while (!Files.readString(name.resolveSibling("cmdline")).startsWith("haproxy ")) {
                Thread.onSpinWait();
            }
            assertThat(name).content().isEqualTo("haproxy\n");
            SocketChannel.open(UnixDomainSocketAddress.of(listener)).close();
        } finally {
            proxy.destroy();
        }
        assertThat(proxy.waitFor()).isZero();
    }

    @Test
    void launcher_asRootInATreeThatOthersCanChange_doesNotBuild() throws Exception {
        assumeTrue(Processes.getuid() == 0, "needs root");
        Path mark = directory.resolve("built");
        Path tree = directory.resolve("parent/tree");
        Path build = copyLauncher(tree, ": >" + mark);
        Map<String, String> environment = Map.of("APLOMB_TRUST_TREE", "");

        for (Path foreign : List.of(build, directory.resolve("parent"))) {
            Files.setAttribute(foreign, "unix:uid", 65_534);
            assertThat(run(environment, tree + "/aplomb", "--version").err())
                    .contains("another user can change " + foreign);
            assertThat(mark).doesNotExist();
            Files.setAttribute(foreign, "unix:uid", 0);
        }
        assertThat(run(environment, tree + "/aplomb", "--version").err()).contains("building");
        assertThat(mark).exists();
    }

    @Test
    void demo_inAFreshClone_runsMavenOnce_forTheProgramAndTheApplication() throws Exception {
        Path tree = directory.resolve("tree");
        Path calls = directory.resolve("calls");
        copyLauncher(tree, "echo \"$*\" >>" + calls);
        Files.createDirectories(tree.resolve("examples/progres/src"));

        Result result = run(Map.of("APLOMB_TRUST_TREE", "yes"), tree + "/aplomb", "demo");

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(Files.readAllLines(calls))
                .singleElement()
                .asString()
                .contains("-pl app,examples/progres ");
    }

    /**
     * Copies the launcher to a tree, and returns its {@code mvnw}, which runs a command and fails.
     */
    private static Path copyLauncher(Path tree, String command) throws IOException {
        Files.createDirectories(tree.resolve("build-tools"));
        for (String name :
                List.of(
                        "aplomb",
                        "build-tools/find-jdk.sh",
                        "build-tools/launch.sh",
                        "build-tools/build-jar.sh")) {
            Files.setAttribute(
                    Files.copy(ProjectDirectory.root().resolve(name), tree.resolve(name)),
                    "unix:mode",
                    0755);
        }
        Path build =
                Files.writeString(tree.resolve("mvnw"), "#!/bin/sh\n" + command + "; exit 1\n");
        return Files.setAttribute(build, "unix:mode", 0755);
    }

    private Result run(Map<String, String> environment, String... command)
            throws IOException, InterruptedException {
        Path out = directory.resolve("stdout.txt");
        Path err = directory.resolve("stderr.txt");
        ProcessBuilder builder =
                new ProcessBuilder(new ArrayList<>(List.of(command)))
                        .directory(directory.toFile())
                        .redirectOutput(out.toFile())
                        .redirectError(err.toFile());
        builder.environment().putAll(environment);
        int exitCode = builder.start().waitFor();
        return new Result(exitCode, Files.readString(out), Files.readString(err));
    }
}
