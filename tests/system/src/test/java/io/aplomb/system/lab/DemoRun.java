package io.aplomb.system.lab;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.system.Launcher;
import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One run of {@code aplomb demo}, whose temporary files go to a directory. */
record DemoRun(ProcessBuilder builder, Path directory) {
    static final int LIMIT_S = 480;

    private static final String EMBEDDED = "examples/progres/target/platform/postgresql/bin";

    private static final Pattern PROOF =
            Pattern.compile("acknowledged=([0-9]+) kept=[0-9]+ lost=0 twice=0");

    static DemoRun asRoot(Path directory) {
        ProcessBuilder builder =
                new ProcessBuilder(Launcher.built().toString(), "demo").redirectErrorStream(true);
        // The demo runs its daemons as a user would.

        builder.environment().put("APLOMB_JAVA_OPTS", "-Djava.io.tmpdir=" + directory);
        // The embedded programs, which clone without pg_basebackup. Other tests use Debian's.
        Path embedded = Launcher.built().resolveSibling(EMBEDDED);
        builder.environment().put("PROGRES_POSTGRESQL", embedded.toString());
        return new DemoRun(builder, directory);
    }

    /**
     * The checkout and the JDK are below a directory that only root may enter, as they would be in
     * /root. They are mounted there, in a namespace of the run.
     */
    static DemoRun belowPrivateDirectory(Path directory, Path home) throws IOException {
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwx------"));
        Path checkout = Files.createDirectory(home.resolve("aplomb"));
        DemoRun run = asRoot(directory);
        run.builder()
                .environment()
                .put("JAVA_HOME", Files.createDirectory(home.resolve("jdk")).toString());
        run.builder()
                .environment()
                .put("PROGRES_POSTGRESQL", checkout.resolve(EMBEDDED).toString());
        run.builder()
                .command(
                        "unshare",
                        "--mount",
                        "sh",
                        "-ec",
                        "mount --rbind \"$0\" \"$JAVA_HOME\"; mount --rbind \"$1\" \"$2\"; cd \"$2\"; exec ./aplomb demo",
                        System.getProperty("java.home"),
                        ProjectDirectory.root().toString(),
                        checkout.toString());
        return run;
    }

    /** Returns the output of a run, which must succeed and lose no registration. */
    String play() throws IOException, InterruptedException {
        Path log = directory.resolve("demo.log");
        Process demo = builder.redirectOutput(log.toFile()).start();
        boolean ended = demo.waitFor(LIMIT_S, SECONDS);
        demo.destroy();
        String output = Files.readString(log);
        System.out.println(output);
        assertThat(ended).as(output).isTrue();
        assertThat(demo.exitValue()).as(output).isZero();
        Matcher proof = PROOF.matcher(output);
        assertThat(proof.find()).as(output).isTrue();
        assertThat(Integer.parseInt(proof.group(1))).as("registrations").isGreaterThan(50);
        return output;
    }

    /** Returns the number of failed requests in the event whose description has a prefix. */
    static int failedRequests(String output, String event) {
        Matcher result =
                Pattern.compile(
                                "] "
                                        + Pattern.quote(event)
                                        + ".*\\n.* (\\d+) of \\d+ requests failed")
                        .matcher(output);
        assertThat(result.find()).as("%s in %s", event, output).isTrue();
        return Integer.parseInt(result.group(1));
    }
}
