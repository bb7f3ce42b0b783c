package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.admin.Outcome;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.platform.model.Platform;
import io.aplomb.sites.model.Item;
import io.aplomb.sites.model.ItemSpec;
import io.aplomb.sites.model.Takeover;
import io.aplomb.sites.node.SiteAdmin;
import io.aplomb.storage.backup.DestinationSpec;
import io.aplomb.testkit.ProjectDirectory;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills {@code apply} at each of its steps in a lab with two sites, and then checks the {@link
 * AdminContract} there.
 *
 * <p>The runs are threads of this process, because on a machine of a lab {@code apply} leaves the
 * backups out. A killed run closes its connection in the middle of a call and does nothing more,
 * which is all that a daemon sees of the death of a process.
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
recovery-site: {name: far, machines: {r1: 198.51.100.1}, address: 198.51.100.100, applications: r1, database: r1}
""";

    /** The lines that announce the parts of the long steps, at which a run is killed as well. */
    private static final Pattern PART =
            Pattern.compile(
                    " +(joining the servers|creating the volume|preparing the primary|attaching|copying the database).*");

    private static final int STEP_DELAY_MS = 400;
    private static final int PART_DELAY_MS = 2_000;

    @TempDir private Path directory;
    private final Random random = new Random(1);

    /** The lines at which a run has been killed, after the name of its machine. */
    private final Set<String> killedAt = new LinkedHashSet<>();

    /** The end of a run whose step has finished before its time was up. */
    private static final class Killed extends Error {
        private static final long serialVersionUID = 1;
    }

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

    private Cluster cluster(String machine, Consumer<String> progress) {
        Path state =
                directory.resolve(
                        "labs/portal/%s/root%s".formatted(machine, StateDirectory.DEFAULT));
        return new DaemonCluster(
                Map.of(StateDirectory.VARIABLE, state.toString(), EventJournal.NODE, machine),
                progress);
    }

    @Test
    void apply_killedAtEachStep_isFinishedByTheNextRun() throws Exception {
        RequiredPrivileges.root();
        List.of("psql", "glusterd", "restic", "rsync", "python3").forEach(RequiredTool::path);
        String platform = PLATFORM.formatted(directory.resolve("backups"));
        Files.writeString(directory.resolve("platform.yaml"), platform);
        // The lab cannot read a directory as haproxy.cfg, and so leaves its machines empty.
        Files.writeString(
                directory.resolve("empty.yaml"),
                platform.replace("2.100}", "2.100, haproxy: web}"));
        assertThat(
                        sh(
                                "cp -r '%s/examples/platforms/portal/web' . && aplomb lab up empty.yaml"
                                        .formatted(ProjectDirectory.root())))
                .contains("The lab is still up");

        // The first round links the sites, and in the second each consents to the copies.
        for (String machine : List.of("n1", "r1", "n1", "r1")) {
            while (run(machine).isEmpty()) {
                assertThat(killedAt).hasSizeLessThan(100);
            }
        }

        System.out.printf("killed %d times%n", killedAt.size());
        assertThat(killedAt)
                .contains(
                        "n1 set up the database on n1, n2",
                        "n1 creating the volume",
                        "n1 make the first backup of the files",
                        "r1 copy the database on r1");
        for (String machine : List.of("n1", "r1")) {
            assertThat(run(machine).orElseThrow())
                    .anyMatch(line -> line.startsWith("No changes"))
                    .noneMatch(line -> line.startsWith("Warning"));
        }
        assertThat(sh("aplomb lab exec client curl -sf http://192.0.2.100/visits"))
                .contains("Visits: 1");
        checkContract();
    }

    private void checkContract() throws Exception {
        Cluster main = cluster("n1", System.out::println);
        SiteAdmin far = cluster("r1", System.out::println).sites();
        AdminContract.volumes(main.volumes());
        AdminContract.backups(main.backups(), directory.resolve("vault").toString());
        // An interruption after the creation of a repository leaves the same as this.
        DestinationSpec spare =
                new DestinationSpec("spare", directory.resolve("spare").toString(), "");
        main.backups().ensureDestination(spare);
        sh("aplomb lab exec n1 aplomb backup remove-destination spare");
        assertThat(main.backups().ensureDestination(spare).kind()).isEqualTo(Outcome.Kind.CREATED);
        AdminContract.databases(main.databases());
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
        Source source = Source.read(directory.resolve("platform.yaml").toString());
        Platform site = source.contents().siteOf(machine).orElseThrow();
        List<String> output = new CopyOnWriteArrayList<>();
        CompletableFuture<Integer> delayMs = new CompletableFuture<>();
        Consumer<String> out =
                line -> {
                    boolean step = line.startsWith("[");
                    if (step && delayMs.isDone()) {
                        throw new Killed();
                    }
                    System.out.println(machine + ": " + line);
                    output.add(line);
                    if (!delayMs.isDone()
                            && (step || PART.matcher(line).matches())
                            && killedAt.add(
                                    machine + " " + line.replaceFirst("^\\[.*?]", "").strip())) {
                        delayMs.complete(random.nextInt(step ? STEP_DELAY_MS : PART_DELAY_MS));
                    }
                };
        // Without a rollback, an interrupted run does nothing more.
        Applier.Options options = new Applier.Options(_ -> false, List.of(), false, true);
        Applier applier =
                new Applier(
                        cluster(machine, line -> out.accept(Applier.INDENT + line)),
                        source,
                        source.compile(site),
                        options,
                        out);
        FutureTask<Boolean> work =
                new FutureTask<>(
                        () -> {
                            try {
                                applier.apply();
                                return true;
                            } finally {
                                delayMs.complete(-1);
                            }
                        });
        Thread thread = Thread.ofPlatform().start(work);
        if (delayMs.get() < 0) {
            work.get();
            return Optional.of(output);
        }
        if (thread.join(Duration.ofMillis(delayMs.get())) && work.state() == Future.State.FAILED) {
            assertThat(work.exceptionNow()).isInstanceOf(Killed.class);
        }
        thread.interrupt();
        thread.join();
        System.out.println(machine + ": KILLED");
        return Optional.empty();
    }
}
