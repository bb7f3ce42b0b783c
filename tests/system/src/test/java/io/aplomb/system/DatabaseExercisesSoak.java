package io.aplomb.system;

import io.aplomb.lab.Lab;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.ProgramResult;
import io.aplomb.lab.topology.Topologies;
import io.aplomb.lab.topology.Topology;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the MariaDB topologies of the lab, and the exercise TP5 of docs/guides/databases.md on the
 * servers that Debian's packages have created. See tests/soak/README.md.
 */
@RunsClusters
class DatabaseExercisesSoak {
    private static final String GUIDE = "docs/guides/databases.md";
    private static final String TP5 = "## Two servers: TP5";
    private static final List<String> DATABASE_MACHINES = List.of("witness", "db2", "db1");

    @TempDir private Path directory;

    @Test
    void dbMariadb_routesWritesAndReads_andSurvivesThePrimary() throws Exception {
        try (Lab lab = up(Topologies.load("db-mariadb"))) {
            LabMachine client = lab.machine("client");
            String read = "mariadb -h 192.0.2.100 -P 3307 -uapp -papp -Nse 'SELECT @@read_only'";
            awaitOutput(client, read, "1");
            assertFailover(lab, client, "192.0.2.100");
        }
    }

    @Test
    void module16_hasItsDatabases() throws Exception {
        try (Lab lab = up(Topologies.load("module16"))) {
            bootDatabases(lab);
            assertFailover(lab, lab.machine("client"), "192.168.1.110");
        }
    }

    @Test
    void tp5_commandsOfTheGuide_makeAPairThatFailsOver() throws Exception {
        try (Lab lab = bareMachines("tp5")) {
            for (String command : commands(TP5)) {
                shell(lab.machine("db1"), "printf app | " + command);
            }
            assertFailover(lab, lab.machine("pc"), "10.5.1.210");
        }
    }

    private Lab up(Topology topology) throws IOException {
        return Lab.up(topology, Lab.Settings.of(directory, Launcher.built()));
    }

    /** Starts an exercise in which only the database machines have a service: an idle daemon. */
    private Lab bareMachines(String name) throws Exception {
        Lab lab =
                up(
                        Topologies.load(name)
                                .withServices(
                                        service -> service.command().equals("exec aplomb daemon")));
        try {
            bootDatabases(lab);
            for (String machine : DATABASE_MACHINES) {
                awaitOutput(lab.machine(machine), "test -S /var/lib/aplomb/cluster/admin.sock", "");
            }
            return lab;
        } catch (Exception | AssertionError failure) {
            lab.close();
            throw failure;
        }
    }

    private static void bootDatabases(Lab lab) throws IOException {
        for (String name : DATABASE_MACHINES) {
            lab.machine(name).boot();
            lab.machine(name).services().awaitReady();
        }
    }

    private static void assertFailover(Lab lab, LabMachine client, String address)
            throws Exception {
        String query = "mariadb --connect-timeout=2 -h %s -uapp -papp app -Nse ".formatted(address);
        awaitOutput(client, query + "'SELECT @@hostname'", "db1");
        shell(client, query + "'CREATE TABLE notes AS SELECT 42 AS n'");
        lab.machine("db1").powerOff();
        awaitOutput(client, query + "'SELECT n FROM notes WHERE NOT @@read_only'", "42");
    }

    /** Returns the commands in a section of the guide. */
    private static List<String> commands(String heading) throws IOException {
        String page = Files.readString(ProjectDirectory.root().resolve(GUIDE));
        int start = page.indexOf(heading);
        return Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL)
                .matcher(page.substring(start, page.indexOf("\n## ", start)))
                .results()
                .flatMap(block -> block.group(1).lines())
                .toList();
    }

    private static String shell(LabMachine machine, String command) throws IOException {
        return machine.runChecked("sh", "-c", command).strip();
    }

    private static void awaitOutput(LabMachine machine, String command, String expected)
            throws Exception {
        StringBuilder last = new StringBuilder();
        Polling.await(
                command + " prints " + expected,
                500,
                () -> {
                    ProgramResult result = machine.run("sh", "-c", command);
                    last.replace(0, last.length(), result.output().strip());
                    return result.exitCode() == 0 && expected.contentEquals(last);
                },
                last::toString);
    }
}
