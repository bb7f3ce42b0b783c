package io.aplomb.system.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.linux.ControlGroup;
import io.aplomb.system.RunsClusters;
import io.aplomb.testkit.Polling;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests what one application of a platform, and a client, can get at. The same lab then runs the
 * {@link LaptopSteps}, and is maintained, lost and rebuilt.
 */
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@RunsClusters
@Order(1)
@Timeout(600)
class ApplicationSeparationTest {
    private static final String PSQL =
            "PGPASSWORD=$DATABASE_PASSWORD psql -h $DATABASE_HOST -p $DATABASE_PORT -U %s -d %s -Atc";
    private static final String OWN_PSQL = PSQL.formatted("$DATABASE_USER", "$DATABASE_NAME");
    private static final String REPOSITORY = "/srv/lab-backups";

    private PlatformLab lab;
    private SeparatedApplications platform;

    @BeforeAll
    @Timeout(600)
    void build(@TempDir Path directory) throws Exception {
        lab = new PlatformLab(directory);
        platform = new SeparatedApplications(lab, directory);
        platform.startWithBackups();
    }

    @AfterAll
    void printLogsAndRemoveLab() throws Exception {
        if (lab != null) {
            lab.printLogsAndRemove();
        }
    }

    @Test
    @Order(1)
    void intruderInOneApplication_getsNothingOfTheOther() throws Exception {
        checkAccounts(platform);
        checkFiles(platform);
        checkTemplate(platform);
        platform.checkDatabases(PSQL);
        checkCache(lab);
    }

    @Test
    @Order(2)
    void commands_workFromALaptop() throws Exception {
        new LaptopSteps(lab, platform.directory()).run();
    }

    @Test
    @Order(3)
    void maintain_runsItsCommandOnEachMachine() throws Exception {
        String maintain = "aplomb maintain -- sh -c \"hostname >>$PWD/patched\"";
        assertThat(lab.must(lab.on("n1", maintain))).contains("Maintained 3 machines");
        assertThat(lab.read("patched").lines()).containsExactlyInAnyOrder("n1", "n2", "w");
        Path alerts = lab.disk("client").resolveSibling("alerts.log");
        Polling.await(
                "the end of the maintenance in the lab's receiver",
                () -> Files.readString(alerts).contains("maintenance-ended"),
                () -> "");
        assertThat(Files.readString(alerts))
                .contains("maintenance-started")
                .doesNotContain("application-down", "database-down", "entry-down");
        assertThat(platform.as("payroll", OWN_PSQL + " 'SELECT 7'")).isEqualTo("7\n");
    }

    @Test
    @Order(4)
    void allMachinesLost_rebuildRestoresTheDatabaseTheFilesAndTheSecrets() throws Exception {
        platform.as(
                "payroll",
                "echo file >$FILES/kept; %s \"CREATE TABLE kept AS SELECT 'row'\""
                        .formatted(OWN_PSQL));
        String key = platform.as("payroll", "echo $BANK_KEY");
        lab.must(
                lab.on(
                        "n1",
                        "aplomb backup export-key >key; aplomb backup run files; aplomb backup run database"));
        Polling.await(
                "the backup of the last release",
                () ->
                        !lab.run(lab.on("n1", "aplomb backup status state"))
                                .output()
                                .contains("no verified backup yet"),
                () -> "");

        assertThat(lab.must(lab.on("n1", "aplomb alert test"))).contains("sent from n1");
        lab.must("aplomb lab kill w");
        Path alerts = lab.disk("client").resolveSibling("alerts.log");
        Polling.await(
                "the alert in the lab's receiver",
                () -> Files.readString(alerts).contains("node w is lost"),
                () -> "");
        lab.must(
                """
                set -e; aplomb lab kill n1; aplomb lab kill n2
                for each in n1 n2 w; do aplomb lab wipe $each; done
                for each in n1 n2 w; do aplomb lab start $each & done; wait
                """);

        assertThat(
                        lab.must(
                                lab.on(
                                        "n1",
                                        "mkdir new; cd new; aplomb rebuild --key ../key --confirm rebuild")))
                .contains("Reading the backups in " + REPOSITORY, "Rebuilt separation in");
        assertThat(lab.must("aplomb status --lab || test $? = 1"))
                .containsPattern("rebuild: +done")
                .doesNotContain("has not ended");
        assertThat(
                        platform.as(
                                "payroll",
                                "cat $FILES/kept; %s 'TABLE kept'; echo $BANK_KEY"
                                        .formatted(OWN_PSQL)))
                .isEqualTo("file\nrow\n" + key);
    }

    @Test
    @Order(5)
    void passwordChangedByHand_isReportedByDbStatus() throws Exception {
        platform.checkChangedPassword(PSQL, "ALTER ROLE payroll PASSWORD 'other'");
    }

    /** This test is the last, because it stops an instance. */
    @Test
    @Order(5)
    void intruder_cannotTakeTheFreePortOfAnotherProgram() throws Exception {
        checkPorts(platform);
    }

    private static void checkAccounts(SeparatedApplications platform) throws Exception {
        String id = platform.as("payroll", "id");
        assertThat(id)
                .matches("uid=(\\d+)\\(app-payroll\\) gid=\\1\\S+ groups=\\1\\(app-payroll\\)\\n");
        assertThat(platform.lab().must("aplomb lab exec n2 id app-payroll")).isEqualTo(id);
        assertThat(platform.as("payroll", "cd && touch .cache/note && echo $USER $PWD"))
                .isEqualTo("app-payroll /srv/aplomb/home/app-payroll\n");

        String environments = "cat /proc/[0-9]*/environ /proc/[0-9]*/cmdline | tr '\\0' '\\n'";
        String key = platform.as("payroll", "printf %s $BANK_KEY");
        assertThat(key).isNotEmpty();
        assertThat(platform.as("payroll", environments)).contains(key);
        assertThat(platform.as("blog", environments)).doesNotContain(key);
    }

    private static void checkFiles(SeparatedApplications platform) throws Exception {
        assertThat(platform.as("payroll", "echo 1000 >$FILES/salaries && cat $FILES/salaries"))
                .isEqualTo("1000\n");
        String paths =
                platform.as("payroll", "echo $FILES/salaries $RELEASE/shell.py $HOME/.cache/note");
        for (String path : paths.strip().split(" ", -1)) {
            assertThat(platform.as("payroll", "test -r " + path + " && echo yes"))
                    .isEqualTo("yes\n");
            assertThat(platform.as("blog", "cat " + path)).contains("Permission denied");
        }
        assertThat(platform.as("blog", "find /srv -name salaries")).doesNotContain("salaries");
        String dump = "os.setxattr(sys.argv[1], 'glusterfs.io-stats-dump', b'dump')";
        platform.as("blog", "python3 -c \"import os, sys; %s\" $FILES".formatted(dump));
        assertThat(platform.as("blog", "cat /run/gluster/dump.files"))
                .contains("Permission denied");
        assertThat(platform.as("blog", "ls $FILES/../.meta")).contains("No such file");
        assertThat(platform.as("blog", "touch /run/new")).contains("Permission denied");
        assertThat(platform.as("blog", "touch $HOME/new")).contains("Permission denied");
        assertThat(platform.as("blog", "touch $RELEASE/new")).contains("Permission denied");
        assertThat(platform.as("blog", "touch $FILES/../new")).contains("Permission denied");
    }

    private static void checkTemplate(SeparatedApplications platform) throws Exception {
        String psql = "PGPASSWORD=$%s psql -h 127.0.0.1 -U %s -d %s -Atc 'SELECT %s'";
        assertThat(
                        platform.as(
                                "blog",
                                psql.formatted(
                                        "DATABASE_PASSWORD",
                                        "blog",
                                        "template1",
                                        "lo_create(4711)")))
                .isEqualTo("4711\n");
        platform.lab()
                .must(
                        "aplomb lab exec n1 aplomb db add-database database bank --password-secret bank");
        assertThat(
                        platform.as(
                                "payroll",
                                psql.formatted(
                                        "BANK_KEY",
                                        "bank",
                                        "bank",
                                        "count(*) FROM pg_largeobject_metadata")))
                .isEqualTo("0\n");
    }

    private static void checkPorts(SeparatedApplications platform) throws Exception {
        assumeTrue(ControlGroup.belowOwn("test").isPresent(), "needs control groups");
        platform.lab()
                .must("aplomb lab exec n1 aplomb pcs resource disable payroll-n1-8082 --wait");
        // On this address, no other socket has the ports of the balancer.
        for (int port : new int[] {8082, 6432, 6081, 8404}) {
            assertThat(
                            platform.as(
                                    "blog",
                                    "timeout 20 python3 -m http.server -b 127.0.0.2 " + port))
                    .contains("Operation not permitted");
        }
    }

    private static void checkCache(PlatformLab lab) throws Exception {
        String curl = "aplomb lab exec client curl -s -m 9 ";
        assertThat(lab.must(curl + "-i http://192.0.2.100/who")).contains("client.ip=192.0.2.1\r");
        assertThat(lab.run(curl + "http://192.0.2.11:6081/who").exitCode())
                .as("connection refused")
                .isEqualTo(7);
        String forged =
                "-H 'X_Forwarded_Host: evil' -H 'FORWARDED: host=evil' -H 'X-Forwarded-For: evil'"
                        + " -H 'x.forwarded.ssl: evil' -H 'Connection: X-Forwarded-Proto' ";
        assertThat(lab.must(curl + forged + "http://192.0.2.100/blog/"))
                .containsIgnoringCase("X-Forwarded-Proto: http")
                .containsIgnoringCase("X-Forwarded-For: 192.0.2.1")
                .doesNotContain("evil");
    }
}
