package io.aplomb.lab.demo;

import io.aplomb.lab.Lab;
import io.aplomb.lab.cli.DemoFiles;
import io.aplomb.lab.cli.LabPlatforms;
import io.aplomb.lab.cli.PlatformTopology;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.LabProcess;
import io.aplomb.platform.apply.Applier;
import io.aplomb.platform.apply.Cluster;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.cli.PlatformSpec;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Platform;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The demo in a lab with networks: it applies the example's platform file, and drills it. Not
 * thread-safe.
 */
final class DrilledDemo implements Demo {
    /** The home page, and one that reads the database. */
    private static final String PAGES = "/,/count";

    /** Their events are like others, or affect no client. The drill ends with the worst loss. */
    private static final String SKIPPED = "progres-tomcat2-8080,tomcat1,witness";

    private final Path directory;
    private final DemoOutput output;
    private final Source source;
    private final Platform platform;

    /**
     * Reads the platform file.
     *
     * @param directory the lab's directory
     */
    DrilledDemo(Path directory, DemoOutput output) throws IOException {

        this.directory = directory;
        this.output = output;
        this.source = Source.read(DemoFiles.platform().toString());
        this.platform = source.contents().main();
    }

    @Override
    public Lab start(Lab.Settings settings) throws IOException {
        output.heading("A compact PROGRES: " + DemoFiles.platform());
        Files.readAllLines(DemoFiles.platform()).forEach(output::note);
        output.note(
                "left out: shared files, backups and a second site; see examples/platforms/progres");
        output.heading("aplomb apply");
        return Lab.up(PlatformTopology.of(source.contents()), settings);
    }

    @Override
    public void awaitService(Lab lab) throws IOException, InterruptedException {
        Desired desired = source.compile(platform.inLab());
        Applier.Options options = new Applier.Options(_ -> false, List.of(), false, true);
        new Applier(cluster(), source, desired, options, output::event).apply();
    }

    private Cluster cluster() throws InterruptedException {
        return LabPlatforms.cluster(directory, platform.nodes().getFirst());
    }

    @Override
    public boolean run(Lab lab) throws IOException, InterruptedException {
        // Monitoring begins only now, so that the first start does not count as an outage.
        cluster()
                .configure(
                        "mon.cf",
                        Files.readString(DemoFiles.example().resolve("mon.cf")),
                        platform.witness().stream().toList(),
                        0);
        LabMachine client = lab.machine(PlatformTopology.CLIENT);
        String site = "http://%s/".formatted(platform.entry().address());
        try (StudentLoad students = StudentLoad.start(client, site, databaseUrl())) {
            // The drill reports how long the outages were but not when, so run a probe as well.
            LabProcess probe = client.start("aplomb", "probe", site + "count", "--every", "100ms");
            students.resetStatistics();
            output.heading("aplomb drill, while students register");
            boolean passed = drill(client);
            probe.stop();
            output.heading("The students, who retry after an error or two seconds");
            output.event(students.statistics().text());
            return students.verify(output) && passed;
        }
    }

    /** The driver tries the servers in turn, until it finds the primary. */
    private String databaseUrl() throws IOException, InterruptedException {
        Database database = platform.database().orElseThrow();
        return "jdbc:postgresql://%s/%s?targetServerType=primary&user=%2$s&password=%s"
                .formatted(
                        String.join(",", database.on()),
                        database.name(),
                        cluster().local().databasePassword());
    }

    private boolean drill(LabMachine client) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(client.enterCommand(List.of()));
        command.addAll(
                List.of(
                        "aplomb",
                        "drill",
                        DemoFiles.platform().toString(),
                        "--page",
                        PAGES,
                        "--skip",
                        SKIPPED,
                        PlatformSpec.LAB_DIRECTORY,
                        directory.toString()));
        Process drill = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (BufferedReader lines = drill.inputReader(StandardCharsets.UTF_8)) {
            // The report follows the first empty line.
            for (String line = lines.readLine();
                    line != null && !line.isEmpty();
                    line = lines.readLine()) {
                output.event(line);
            }
            output.table(lines.readAllAsString());
        }
        return drill.waitFor() == 0;
    }

    @Override
    public String success() {
        return "Done: each kind of part failed once, and no registration was lost";
    }
}
