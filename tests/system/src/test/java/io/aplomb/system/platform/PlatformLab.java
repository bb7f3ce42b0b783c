package io.aplomb.system.platform;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.aplomb.system.Launcher;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.ProjectDirectory;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.RequiredTool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * A directory in which shell commands build and use the lab of a platform file. It prints them with
 * their output.
 */
final class PlatformLab {
    private final Path directory;

    PlatformLab(Path directory) throws Exception {
        RequiredPrivileges.root();
        for (String tool : List.of("ip", "nsenter", "curl", "python3")) {
            var _ = RequiredTool.path(tool);
        }
        this.directory = directory;
        Files.createSymbolicLink(directory.resolve("aplomb"), Launcher.built());
        copy("tests/soak/platform/.", ".");
    }

    /** Copies a path of the project. */
    void copy(String source, String target) throws Exception {
        must("cp -r '%s/%s' '%s'".formatted(ProjectDirectory.root(), source, target));
    }

    /** Returns the text of a file in the directory, without printing it. */
    String read(String file) throws Exception {
        return Files.readString(directory.resolve(file));
    }

    void printLogsAndRemove() throws Exception {
        run(
                """
                for machine in labs/*/*/; do aplomb lab logs "$(basename "$machine")/aplomb"; done
                tail -n 40 labs/*/*/*/var/lib/aplomb/cluster/agent-logs/* labs/*/*/*/srv/aplomb/logs/*.log
                aplomb lab down
                """);
    }

    record Outcome(int exitCode, String output) {}

    private ProcessBuilder shell(String command, Path output) {
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        builder.environment().put("PATH", directory + ":" + System.getenv("PATH"));
        builder.environment().put("APLOMB_LABS", directory.resolve("labs").toString());
        return builder;
    }

    Outcome run(String command) throws Exception {
        Path output = Files.createTempFile(directory, "output", ".txt");
        long startNs = System.nanoTime();
        Process process = shell(command, output).start();
        try {
            return new Outcome(process.waitFor(), Files.readString(output));
        } finally {
            process.destroy();
            System.out.printf(
                    "$ %s   (%d s)%n%s",
                    command,
                    TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs),
                    Files.readString(output));
        }
    }

    String must(String command) throws Exception {
        Outcome outcome = run(command);
        assertThat(outcome.exitCode()).as("%s: %s", command, outcome.output()).isZero();
        return outcome.output();
    }

    /** Runs some work while a client requests a page, and requires that no request fails. */
    <T> T underLoad(String url, Callable<T> work) throws Exception {
        Path output = Files.createTempFile(directory, "load", ".txt");
        T result = beside("get.py " + url, output, work);
        System.out.print(Files.readString(output));
        assertThat(output).content().startsWith("requests:");
        return result;
    }

    /**
     * Runs some work while a script runs on the client. The script's last argument is a path: it
     * creates PATH.running once it has begun, and ends when PATH exists.
     */
    <T> T beside(String script, Path output, Callable<T> work) throws Exception {
        Path stop = Path.of(output + ".stop");
        Process client =
                shell(
                                "exec aplomb lab exec client python3 %s/%s %s"
                                        .formatted(directory, script, stop),
                                output)
                        .start();
        try {
            Polling.await(
                    "the first request", () -> Files.exists(Path.of(stop + ".running")), () -> "");
            return work.call();
        } finally {
            Files.writeString(stop, "");
            int _ = client.waitFor();
        }
    }

    /** Cuts a machine's power, and boots it with an empty disk once another has seen the loss. */
    void reinstall(String lab, String machine, String survivor) throws Exception {
        must("aplomb lab kill " + machine);
        String status = "aplomb lab exec %s aplomb status".formatted(survivor);
        Polling.await(
                "the loss of " + machine,
                () -> run(status).output().matches("(?is).*%s[^\n]*offline.*".formatted(machine)),
                () -> "");
        must(
                """
                set -e; cd labs/%s/%s; mv root former; mkdir -p root/etc/aplomb
                cp -a former/etc/lab former/etc/resolv.conf root/etc; cp -a former/etc/aplomb/token root/etc/aplomb
                cp -a former/usr root || true; aplomb lab start %2$s
                """
                        .formatted(lab, machine));
    }

    /** Moves the primary to a machine, as soon as that is a replica which can take over. */
    void switchOver(String machine) throws Exception {
        String command =
                "aplomb lab exec %1$s aplomb db switchover database --to %1$s".formatted(machine);
        Polling.await(
                machine + " is the primary",
                () -> {
                    Outcome outcome = run(command);
                    assertThat(outcome.output()).doesNotContain("is still the primary");
                    return outcome.exitCode() == 0;
                },
                () -> "");
    }

    /** Drills the platform of a file, requires that it passes, and returns the trials. */
    List<JsonObject> drill(String arguments) throws Exception {
        must("aplomb drill --lab --json drill.json " + arguments);
        return trials();
    }

    /** Returns the trials in drill.json. */
    List<JsonObject> trials() throws Exception {
        return JsonParser.parseString(read("drill.json"))
                .getAsJsonObject()
                .getAsJsonArray("trials")
                .asList()
                .stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }
}
