package io.aplomb.system.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.lab.Lab;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.ProgramResult;
import io.aplomb.lab.topology.Topologies;
import io.aplomb.lab.topology.Topology;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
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
 * Tests the MariaDB topologies of the lab, and the exercises of docs/guides/exercises.md on the
 * servers that Debian's packages have created. See tests/soak/README.md.
 */
@RunsClusters
class DatabaseExercisesSoak {
    private static final String GUIDE = "docs/guides/exercises.md";
    private static final String TP5 = "## Two servers: TP5";
    private static final String MODULE16 = "## Servers that already replicate";
    private static final List<String> DATABASE_MACHINES = List.of("witness", "db2", "db1");
    private static final String REPLICATION_CNF = "/etc/mysql/mariadb.conf.d/90-replication.cnf";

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
    void tp5_hasItsDatabases() throws Exception {
        try (Lab lab = up(Topologies.load("tp5"))) {
            bootDatabases(lab);
            assertFailover(lab, lab.machine("pc"), "10.5.1.210");
        }
    }

    @Test
    void tp5_commandsOfTheGuide_makeAPairThatFailsOver() throws Exception {
        try (Lab lab = bareMachines()) {
            for (String command : commands(TP5)) {
                shell(lab.machine("db1"), "printf app | " + command);
            }
            assertFailover(lab, lab.machine("pc"), "10.5.1.210");
        }
    }

    @Test
    void module16_mariadbMadeByHand_isAdoptedOnceItsFilterIsRemoved() throws Exception {
        try (Lab lab = bareMachines()) {
            LabMachine db1 = lab.machine("db1");
            LabMachine db2 = lab.machine("db2");
            formCluster(db1);
            startMariadb(
                    db1,
                    "server-id = 1\nlog_bin = mysql-bin\nbinlog_format = ROW\nbinlog_do_db = myapp");
            startMariadb(db2, "server-id = 2\nrelay_log = relay-bin\nread_only = ON");
            shell(
                    db1,
                    "mariadb -e \"CREATE USER repl IDENTIFIED BY 'password'; GRANT REPLICATION SLAVE ON *.* TO repl\"");
            String[] log = shell(db1, "mariadb -Nse 'SHOW MASTER STATUS'").split("\\s", -1);
            shell(
                    db2,
                    ("mariadb -e \"CHANGE MASTER TO MASTER_HOST='10.5.1.211', MASTER_USER='repl', MASTER_PASSWORD='password',"
                                    + " MASTER_LOG_FILE='%s', MASTER_LOG_POS=%s; START SLAVE\"")
                            .formatted(log[0], log[1]));
            shell(
                    db1,
                    "mariadb -e 'CREATE DATABASE myapp; USE myapp; CREATE TABLE t AS SELECT 42 AS n'");
            awaitOutput(db2, "mariadb -Nse 'SELECT n FROM myapp.t'", "42");
            String adopt = commands(MODULE16).getFirst().replace("postgresql", "mariadb");

            ProgramResult refused = db1.run("sh", "-c", adopt);
            assertThat(refused.exitCode()).isEqualTo(1);
            assertThat(refused.output()).contains("binlog_do_db leaves writes out");

            shell(db1, "mariadb-admin shutdown && while pidof mariadbd; do sleep 0.1; done");
            startMariadb(db1, "server-id = 1\nlog_bin = mysql-bin\nbinlog_format = ROW");
            assertAdoptedWithoutACopy(lab, adopt, "/var/lib/mysql");
            shell(db1, "mariadb -e 'INSERT INTO myapp.t VALUES (43)'");
            db1.powerOff();
            awaitOutput(
                    db2, "mariadb -Nse 'SELECT SUM(n) FROM myapp.t WHERE NOT @@read_only'", "85");
        }
    }

    @Test
    void module16_postgresqlMadeByHand_isAdopted() throws Exception {
        try (Lab lab = bareMachines()) {
            LabMachine db1 = lab.machine("db1");
            LabMachine db2 = lab.machine("db2");
            formCluster(db1);
            String version = shell(db1, "ls /usr/lib/postgresql");
            String data = "/var/lib/postgresql/%s/main".formatted(version);
            String create =
                    "cd /; pg_dropcluster %1$s main; rm -rf %2$s; pg_createcluster %1$s main"
                            .formatted(version, data);
            String start = "pg_ctlcluster %s main start".formatted(version);
            String psql = "cd /; runuser -u postgres -- psql -Atc ";
            shell(
                    db1,
                    create
                            + " -o listen_addresses='*' -o wal_level=replica -o max_wal_senders=3 -o wal_keep_size=256MB");
            shell(
                    db1,
                    "echo 'host replication repl 10.5.1.0/24 md5' >>/etc/postgresql/%s/main/pg_hba.conf"
                            .formatted(version));
            shell(db1, start);
            shell(db1, psql + "\"CREATE USER repl WITH REPLICATION PASSWORD 'password'\"");
            shell(db2, create + " && rm -r " + data);
            shell(
                    db2,
                    "cd /; PGPASSWORD=password runuser -u postgres -- pg_basebackup -h 10.5.1.211 -U repl -c fast -R -D "
                            + data);
            shell(db2, start);

            assertAdoptedWithoutACopy(lab, commands(MODULE16).getFirst(), data);
            shell(db1, psql + "'CREATE TABLE t AS SELECT 42 AS n'");
            db1.powerOff();
            awaitOutput(db2, psql + "'SELECT n FROM t WHERE NOT pg_is_in_recovery()'", "42");
        }
    }

    private Lab up(Topology topology) throws IOException {
        return Lab.up(topology, Lab.Settings.of(directory, Launcher.built()));
    }

    /**
     * Starts TP5 with a service only on its database machines: an idle daemon. Module 16 has the
     * same three, with other addresses.
     */
    private Lab bareMachines() throws Exception {
        Lab lab =
                up(
                        Topologies.load("tp5")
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

    private static void formCluster(LabMachine db1) throws IOException {
        shell(
                db1,
                "aplomb cluster setup databases db1 addr=10.5.1.211 db2 addr=10.5.1.212 --start --enable");
        shell(db1, "aplomb quorum witness add witness addr=10.5.1.213");
        shell(db1, "aplomb property set stonith-enabled=false");
    }

    private static void startMariadb(LabMachine machine, String options) throws Exception {
        machine.runChecked(
                "sh",
                "-ec",
                "printf '[mysqld]\\nbind-address = 0.0.0.0\\n%s\\n' \"$1\" >$0; install -d -o mysql /run/mysqld",
                REPLICATION_CNF,
                options);
        machine.start("mariadbd", "--user=mysql");
        awaitOutput(machine, "mariadb -Nse 'SELECT 1'", "1");
    }

    private static void assertAdoptedWithoutACopy(Lab lab, String command, String data)
            throws Exception {
        String identify = "stat -c '%i %w' " + data;
        String before = shell(lab.machine("db2"), identify);
        shell(lab.machine("db1"), command);
        assertThat(shell(lab.machine("db2"), identify)).isEqualTo(before);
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
