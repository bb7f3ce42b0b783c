package io.aplomb.platform.drill.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.pcs.ShellQuoting;
import io.aplomb.host.rpc.Json;
import io.aplomb.host.time.Poll;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.drill.Report;
import io.aplomb.testkit.ChildJvm;
import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A lab whose computers can be wiped and renamed, with a platform under the load of {@link
 * LedgerClients}. A <em>computer</em> is a machine of the lab, and a <em>machine</em> one of the
 * platform.
 */
final class OperatedLab {
    private final Path directory;
    private final Map<String, String> computers = new HashMap<>();
    private @Nullable Process clients;

    record Result(int status, String output) {}

    interface Work {
        void run() throws Exception;
    }

    /** Starts the empty computers of a platform file. */
    OperatedLab(Path directory, String computersFile) throws Exception {
        this.directory = directory;
        // The lab cannot read a directory as haproxy.cfg, and so leaves its computers empty.
        Files.writeString(
                directory.resolve("lab.yaml"),
                computersFile.replace("2.100}", "2.100, haproxy: web}"));
        must("cp -r '%s/examples/platforms/portal/web' .".formatted(ProjectDirectory.root()));
        assertThat(sh("aplomb lab up lab.yaml").output()).contains("The lab is still up");
    }

    private ProcessBuilder shell(String script) {
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", script).directory(directory.toFile());
        builder.environment().put("PATH", ProjectDirectory.root() + ":" + System.getenv("PATH"));
        builder.environment().put("APLOMB_LABS", directory.resolve("labs").toString());
        return builder;
    }

    Result sh(String script) throws Exception {
        Path output = Files.createTempFile(directory, "output", ".txt");
        long startNs = System.nanoTime();
        int status =
                shell(script)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start()
                        .waitFor();
        Result result = new Result(status, Files.readString(output));
        System.out.printf(
                "$ %s   (%d s)%n%s",
                script, Duration.ofNanos(System.nanoTime() - startNs).toSeconds(), result.output());
        return result;
    }

    String must(String script) throws Exception {
        Result result = sh(script);
        assertThat(result.status()).as("%s: %s", script, result.output()).isZero();
        return result.output();
    }

    Path disk(String computer) {
        return directory.resolve("labs/portal/%s/root".formatted(computer));
    }

    String computer(String machine) {
        return computers.getOrDefault(machine, machine);
    }

    /**
     * Returns the command that runs a script on a machine, in the directory of the platform file.
     */
    String on(String machine, String script) {
        return ShellQuoting.line(
                List.of(
                        "aplomb",
                        "lab",
                        "exec",
                        computer(machine),
                        "env",
                        "-C",
                        directory.toString(),
                        "sh",
                        "-ec",
                        script));
    }

    /** Runs a command on a machine, and sends it SIGKILL once it has printed a text. */
    void killAt(String machine, String command, String text) throws Exception {
        String script =
                """
                : >killed.txt; %s >killed.txt 2>&1 &
                until grep -q "%2$s" killed.txt || ! kill -0 $!; do sleep 0.1; done
                kill -9 $! || true; cat killed.txt; grep -q "%2$s" killed.txt
                """;
        must(on(machine, script.formatted(command.strip(), text)));
    }

    /**
     * Gives a running computer a machine's name, an alert script, and programs in place of apt-get
     * and reboot. Its apt-get fails if the file {@code broken} exists. The commands no longer treat
     * it as part of a lab, in which they would leave out the backups.
     */
    void prepare(String computer, String machine) throws Exception {
        computers.put(machine, computer);
        Path disk = disk(computer);
        Files.deleteIfExists(directory.resolve(machine + ".disk"));
        Files.createSymbolicLink(directory.resolve(machine + ".disk"), disk);
        String script =
                """
                cd /usr/local/sbin; rm -f aplomb %4$s
                printf '#!/bin/sh\\nhostname %1$s; exec %%s "$@"\\n' "$(command -v aplomb)" >named; mv named aplomb
                printf '#!/bin/sh\\necho "upgrading %1$s"; echo %1$s >>%3$s/patched; test ! -e %3$s/broken\\n' >apt-get
                printf '#!/bin/sh\\necho %2$s >%3$s/reboot.new; mv %3$s/reboot.new %3$s/reboot\\n' >reboot
                printf '#!/bin/sh\\necho "$APLOMB_alert_text" >>/var/tmp/alerts\\n' >alert
                chmod +x aplomb apt-get reboot alert
                """;
        must(on(machine, script.formatted(machine, computer, directory, Source.LAB_MARKER)));
        if (!computer.equals(machine)) {
            must(
                    "aplomb lab kill %1$s && rm -r %2$s/var/lib/aplomb && aplomb lab start %1$s"
                            .formatted(computer, disk));
        }
    }

    /** Boots a computer that is off with an empty disk, as a machine. */
    void reinstall(String computer, String machine) throws Exception {
        must(
                """
                set -e; cd labs/portal/%1$s; old=former-$$; mv root "$old"
                mkdir -p root/etc/aplomb; cp -a "$old/etc/lab" "$old/etc/resolv.conf" root/etc; cp -a "$old/etc/aplomb/token" root/etc/aplomb
                cp -a "$old/usr" root || true; rm -f root/usr/local/sbin/aplomb; aplomb lab start %1$s
                """
                        .formatted(computer));
        prepare(computer, machine);
    }

    /** Runs a command, and meanwhile reboots the computers that ask for it. Returns these. */
    List<String> rebootingOnRequest(Work work) throws Exception {
        FutureTask<Boolean> task =
                new FutureTask<>(
                        () -> {
                            work.run();
                            return true;
                        });
        Thread.ofVirtual().start(task);
        Path request = directory.resolve("reboot");
        List<String> rebooted = new ArrayList<>();
        while (new Poll(Duration.ofMinutes(30)).until(() -> task.isDone() || Files.exists(request))
                && Files.exists(request)) {
            rebooted.add(Files.readString(request).strip());
            Files.delete(request);
            must("aplomb lab stop %1$s && aplomb lab start %1$s".formatted(rebooted.getLast()));
        }
        task.get(0, TimeUnit.SECONDS);
        return rebooted;
    }

    /**
     * Does some work under load, and requires that no write was lost that has ever been
     * acknowledged.
     *
     * @param survivor a machine that is up at the end
     */
    Report.Trial underLoad(String event, String survivor, Work work) throws Exception {
        if (clients == null) {
            List<String> command =
                    ChildJvm.command(
                            "-Xmx128m",
                            "-cp",
                            System.getProperty("java.class.path"),
                            LedgerClients.class.getName(),
                            directory.toString());
            clients =
                    shell("exec aplomb lab exec client " + ShellQuoting.line(command))
                            .redirectError(directory.resolve("clients.log").toFile())
                            .start();
        }
        assertThat(ask(clients, survivor, "begun")).isEqualTo("begun ");
        String result;
        try {
            work.run();
        } finally {
            result = ask(clients, event, "{");
            System.out.println(result);
        }
        Report.Trial trial = Json.read(result, Report.Trial.class);
        assertThat(trial.problem()).isEmpty();
        assertThat(List.of(trial.writes().orElseThrow(), trial.fileWrites().orElseThrow()))
                .allMatch(each -> each.acknowledged() > 0 && each.unannounced() == 0);
        return trial;
    }

    /** Notifies the clients of the present trial that all machines are off, and will be rebuilt. */
    void noteLoss() throws IOException {
        ask(Objects.requireNonNull(clients), LedgerClients.LOSS, LedgerClients.LOSS);
    }

    private static String ask(Process process, String line, String prefix) throws IOException {
        process.outputWriter().write(line + "\n");
        process.outputWriter().flush();
        return process.inputReader()
                .lines()
                .filter(each -> each.startsWith(prefix))
                .findFirst()
                .orElseThrow();
    }

    void printLogsAndRemove() throws Exception {
        if (clients != null) {
            clients.outputWriter().close();
        }
        sh(
                """
            tail -n 20 clients.log; for each in labs/portal/*/; do aplomb lab logs "$(basename "$each")/aplomb"; done
            tail -n 30 *.disk/var/log/glusterfs/glusterd.log; aplomb lab down
            """);
    }
}
