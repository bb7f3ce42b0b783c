package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.admin.Outcome;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.sites.model.Item;
import io.aplomb.sites.model.ItemSpec;
import io.aplomb.sites.model.Takeover;
import io.aplomb.sites.node.SiteAdmin;
import io.aplomb.storage.backup.DestinationSpec;
import io.aplomb.testkit.ProjectDirectory;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills {@code apply} at each of its steps in a lab with one site or two, and then checks the
 * {@link AdminContract} there.
 *
 * <p>Each run is a process of the real command, and is killed with SIGKILL. It runs outside the lab
 * and uses the socket of a machine's daemon, because on a machine of a lab {@code apply} leaves the
 * backups out.
 */
@SystemTest
@Timeout(3600)
class ApplySoak {
    private static final String PLATFORM =
"""
name: portal
machines: {n1: 192.0.2.11, n2: 192.0.2.12, w: 192.0.2.13}
witness: w
entry: {address: 192.0.2.100}
applications:
  web: {on: [n1, n2], files: web, command: python3 server.py, health: /health}
database: {engine: postgresql, on: [n1, n2], data-directory: /srv/database/data}
files: {on: [n1, n2], disk: /srv, root-disk: true, mount: /srv/documents}
backups: {to: %s}
""";

    private static final String RECOVERY_SITE =
"""
recovery-site: {name: far, machines: {r1: 198.51.100.1}, address: 198.51.100.100, applications: r1, database: r1}
""";

    /** The lines that announce the parts of the long steps, at which a run is killed as well. */
    private static final Pattern PART =
            Pattern.compile(
                    " +(joining the servers|creating the volume|preparing the primary|attaching|copying the database).*");

    private static final int KILLED_STATUS = 128 + 9;
    private static final int STEP_DELAY_MS = 400;
    private static final int PART_DELAY_MS = 2_000;

    @TempDir private Path directory;
    private final Random random = new Random(1);

    /** The lines at which a run has been killed, after the name of its machine. */
    private final Set<String> killedAt = new LinkedHashSet<>();

    private String sh(String script) throws Exception {
        Path output = directory.resolve("output.txt");
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", script)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        builder.environment().put("PATH", ProjectDirectory.root() + ":" + System.getenv("PATH"));
        builder.environment().put("APLOMB_LABS", directory.resolve("labs").toString());
        builder.start().waitFor();
        System.out.print(Files.readString(output));
        return Files.readString(output);
    }

    @AfterEach
    void printLogsAndRemoveLab() throws Exception {
        sh(
                "for each in n1 n2 w r1; do aplomb lab logs $each/aplomb | tail -n 40; done; aplomb lab down");
    }

    private Map<String, String> environment(String machine) {
        Path state =
                directory.resolve(
                        "labs/portal/%s/root%s".formatted(machine, StateDirectory.DEFAULT));
        return Map.of(StateDirectory.VARIABLE, state.toString(), EventJournal.NODE, machine);
    }

    @Test
    void oneSite_killedAtEachStep_isFinishedByTheNextRun() throws Exception {
        killAtEachStep(PLATFORM, List.of("n1"));
        checkContract();
    }

    @Test
    void twoSites_killedAtEachStep_areFinishedByTheNextRun() throws Exception {
        // The first round links the sites, and in the second each consents to the copies.
        killAtEachStep(PLATFORM + RECOVERY_SITE, List.of("n1", "r1", "n1", "r1"));
        assertThat(killedAt).contains("r1 copy the database on r1");
        checkContract();
        checkContractOfSites();
    }

    private void killAtEachStep(String template, List<String> machines) throws Exception {
        RequiredPrivileges.root();
        List.of("psql", "glusterd", "restic", "rsync", "python3").forEach(RequiredTool::path);
        String platform = template.formatted(directory.resolve("backups"));
        Files.writeString(directory.resolve("platform.yaml"), platform);
        sh("cp -r '%s/examples/platforms/portal/web' .".formatted(ProjectDirectory.root()));
        assertThat(sh("aplomb lab up platform.yaml --empty && echo ready")).endsWith("\nready\n");

        for (String machine : machines) {
            while (run(machine).isEmpty()) {
                assertThat(killedAt).hasSizeLessThan(100);
            }
        }

        System.out.printf("killed %d times%n", killedAt.size());
        assertThat(killedAt)
                .contains(
                        "n1 set up the database on n1, n2",
                        "n1 creating the volume",
                        "n1 make the first backup of the files");
        for (String machine : new LinkedHashSet<>(machines)) {
            assertThat(run(machine).orElseThrow())
                    .anyMatch(line -> line.startsWith("No changes"))
                    .noneMatch(line -> line.startsWith("Warning"));
        }
        assertThat(sh("aplomb lab exec client curl -sf http://192.0.2.100/visits"))
                .contains("Visits: 1");
    }

    private void checkContract() throws Exception {
        Cluster main = new DaemonCluster(environment("n1"), System.out::println);
        AdminContract.volumes(main.volumes());
        AdminContract.backups(main.backups(), directory.resolve("vault").toString());
        // An interruption after the creation of a repository leaves the same as this.
        DestinationSpec spare =
                new DestinationSpec("spare", directory.resolve("spare").toString(), "");
        main.backups().ensureDestination(spare);
        sh("aplomb lab exec n1 aplomb backup remove-destination spare");
        assertThat(main.backups().ensureDestination(spare).kind()).isEqualTo(Outcome.Kind.CREATED);
        AdminContract.databases(main.databases());
    }

    private void checkContractOfSites() throws Exception {
        SiteAdmin far = new DaemonCluster(environment("r1"), System.out::println).sites();
        ItemSpec documents =
                new ItemSpec(new Item(Item.Kind.DIRECTORY, "documents"), "r1:/srv/documents");
        AdminContract.sites(
                far, "192.0.2.11", documents, new Item(Item.Kind.SECRET, "database-password"));
        assertThat(far.takeOver(new Takeover.Consent(true, Optional.empty(), false)).losses())
                .map(Takeover.Loss::kind)
                .containsExactlyInAnyOrder("database", "directory");
        far.switchOver("portal");
    }

    /**
     * Applies the file, and returns the output, or empty if the run was killed at a step that it
     * was the first to reach.
     */
    private Optional<List<String>> run(String machine) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(ProjectDirectory.root() + "/aplomb", "apply", "platform.yaml")
                        .directory(directory.toFile())
                        .redirectErrorStream(true);
        builder.environment().putAll(environment(machine));
        // The launcher replaces itself with the JVM.
        Process process = builder.start();
        // Unlike the method of Process, this leaves the remaining output readable.
        Runnable kill = process.toHandle()::destroyForcibly;
        List<String> output = new ArrayList<>();
        boolean killing = false;
        try (BufferedReader reader = process.inputReader()) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                boolean step = line.startsWith("[");
                String place = machine + " " + line.replaceFirst("^\\[.*?]", "").strip();
                if (killing && step) {
                    kill.run(); // the step has ended before the delay
                } else if (!killing
                        && (step || PART.matcher(line).matches())
                        && killedAt.add(place)) {
                    killing = true;
                    int delayMs = random.nextInt(step ? STEP_DELAY_MS : PART_DELAY_MS);
                    CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS).execute(kill);
                }
                System.out.println(machine + ": " + line);
                output.add(line);
            }
            if (process.waitFor() == KILLED_STATUS && killing) {
                System.out.println(machine + ": KILLED");
                return Optional.empty();
            }
            assertThat(process.exitValue()).as("%s", output).isZero();
            return Optional.of(output);
        } finally {
            kill.run();
        }
    }
}
