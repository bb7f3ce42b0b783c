package io.aplomb.system.platform;

import static io.aplomb.system.platform.ApplicationStory.APP;
import static io.aplomb.system.platform.ApplicationStory.APPLY;
import static io.aplomb.system.platform.ApplicationStory.SITE;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.system.RunsClusters;
import io.aplomb.testkit.Polling;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Changes the generated secrets of a platform while a client requests a page of its database. */
@RunsClusters
@Timeout(1800)
class SecretRotationSoak {
    private static final String NODE = "aplomb lab exec node2 ";
    private static final String ROTATE = NODE + "aplomb secret rotate ";
    private static final String PSQL =
            "PGPASSWORD=%s psql -XAt -h 127.0.0.1 -p 6432 -U %s portal -c \"%s\"";
    private static final String MARIADB =
            "MYSQL_PWD=%s mariadb -N -h 127.0.0.1 -P 6432 -u %2$s %2$s -e \"%3$s\"";

    private static final String GALERA =
            """
            name: portal
            machines: {node1: 192.0.2.11, node2: 192.0.2.12, node3: 192.0.2.13}
            witness: node3
            entry: {address: 192.0.2.100}
            applications:
              web: {on: [node1, node2], files: web, php: public}
            database: {engine: galera, on: [node1, node2]}
            """;
    private static final String GALERA_PAGE =
            """
            <?php
            $db = new mysqli(getenv('DATABASE_HOST'), getenv('DATABASE_USER'), getenv('DATABASE_PASSWORD'),
                getenv('DATABASE_NAME'), (int) getenv('DATABASE_PORT'));
            if (!$db->query("SHOW TABLES LIKE 'visits'")->num_rows) {
                $db->query('CREATE TABLE IF NOT EXISTS visits (id INT AUTO_INCREMENT PRIMARY KEY)');
            }
            $db->query('INSERT INTO visits VALUES ()');
            """;

    @TempDir private Path directory;
    private PlatformLab lab;

    @BeforeEach
    void prepare() throws Exception {
        lab = new PlatformLab(directory);
    }

    @AfterEach
    void remove() throws Exception {
        lab.printLogsAndRemove();
    }

    private PlatformLab.Outcome onNode(String script) throws Exception {
        Path file = Files.writeString(directory.resolve("script"), script);
        return lab.run(NODE + "sh " + file);
    }

    private String password(String application) throws Exception {
        return lab.must(APP + "run %s -- printenv DATABASE_PASSWORD".formatted(application))
                .strip();
    }

    /** Sends SIGKILL to a rotation once it has printed a text. */
    private void killRotationAt(String secret, String text) throws Exception {
        String script =
                """
                aplomb secret rotate %2$s >/tmp/killed 2>&1 &
                until grep -qs '%1$s' /tmp/killed || ! kill -0 $!; do sleep 0.1; done
                sleep 1; kill -9 $!; cat /tmp/killed; grep -q '%1$s' /tmp/killed
                """;
        assertThat(onNode(script.formatted(text, secret)).exitCode()).isZero();
    }

    /** Changes what the servers use among themselves, and requires that replication goes on. */
    private String rotateServerCredentials() throws Exception {
        lab.must(ROTATE + "db-database-replication");
        return rotateServerKeys();
    }

    private String rotateServerKeys() throws Exception {
        String key = "cat labs/trial/node1/*/var/lib/aplomb/cluster/databases/pki/host.pem | cksum";
        String before = lab.must(key);
        lab.must(ROTATE + "db-database-tls");
        assertThat(lab.must(key)).isNotEqualTo(before);
        return before;
    }

    private void rotateBackupKey() throws Exception {
        String export = NODE + "aplomb backup export-key vault >";
        String open =
                "RESTIC_PASSWORD=$(python3 -c 'import json; print(json.load(open(\"%s\"))[\"password\"])') restic -r vault --no-cache --no-lock cat config";
        lab.must(export + "former.key");
        lab.must(ROTATE + "backup-vault-key");
        lab.must(open.formatted("former.key"));
        lab.must(export + "next.key");
        Polling.await(
                "the removal of the former key",
                () -> lab.run(open.formatted("former.key")).output().contains("wrong password"),
                () -> "");
        lab.must(open.formatted("next.key"));
    }

    private void requireRefusalOfSet() throws Exception {
        PlatformLab.Outcome refused = onNode("echo other | aplomb secret set database-password");
        assertThat(refused.exitCode()).isOne();
        assertThat(refused.output()).contains("aplomb secret rotate database-password");
    }

    @Test
    void postgresql_failsNoRequest_andAnEarlierBackupStillServes() throws Exception {
        lab.copy("examples/platforms/portal/.", ".");
        ApplicationStory story = new ApplicationStory(lab);
        story.up();
        story.get("/visits");
        String backup = NODE + "aplomb backup ";
        lab.must(backup + "add-destination vault " + directory.resolve("vault"));
        lab.must(backup + "create data db:database --to vault");
        String id =
                lab.must(backup + "run data").replaceAll("(?s).*backup (\\w+) is verified.*", "$1");
        String before = password("web");
        requireRefusalOfSet();

        lab.underLoad(
                SITE + "/visits",
                () -> {
                    killRotationAt("database-password", "node2-8080, as the user aplomb_as_portal");
                    killRotationAt("database-password", "as the user portal");
                    lab.must(ROTATE + "database-password");
                    return rotateServerCredentials();
                });

        for (String user : new String[] {"portal", "aplomb_as_portal"}) {
            assertThat(onNode(PSQL.formatted(before, user, "SELECT 1")).output())
                    .contains("password authentication failed");
        }
        assertThat(lab.must(APPLY)).contains("No changes");
        lab.switchOver("node2");
        rotateBackupKey();
        lab.must(backup + "restore data " + id + " --confirm db:database");
        assertThat(story.curl("--retry 5", "/visits")).contains("Visits: 2");
    }

    /** Returns whether the group's port on node1 completes a handshake with a key. */
    private boolean galeraAccepts(String key) throws Exception {
        String connect =
                "openssl s_client -tls1_2 -connect 192.0.2.11:4567 -cert %s -brief </dev/null 2>&1 | grep -aq ESTABLISHED"
                        .formatted(directory.resolve(key));
        return onNode(connect).exitCode() == 0;
    }

    @Test
    void galera_failsNoRequest_andRefusesTheFormerGroupKey() throws Exception {
        Files.writeString(directory.resolve("platform.yaml"), GALERA);
        Files.writeString(
                Files.createDirectories(directory.resolve("web/public")).resolve("index.php"),
                GALERA_PAGE);
        new ApplicationStory(lab).up();
        String copyKey = "cp $(find labs/trial/node1 -name group.pem | head -1) ";
        lab.must(copyKey + "former.pem");
        assertThat(galeraAccepts("former.pem")).isTrue();

        lab.underLoad(
                SITE + "/",
                () -> {
                    lab.must(NODE + "aplomb cluster rotate --machine-keys");
                    killRotationAt("db-database-certificate", "giving the new key");
                    lab.must(ROTATE + "db-database-certificate");
                    lab.must(ROTATE + "database-password");
                    return rotateServerKeys();
                });

        lab.must(copyKey + "next.pem");
        assertThat(galeraAccepts("former.pem")).isFalse();
        assertThat(galeraAccepts("next.pem")).isTrue();
        lab.must(NODE + "aplomb db clone database node1 --confirm node1:/srv/database/data");
        assertThat(lab.must(NODE + "aplomb db status database")).doesNotContain("arbitrator on");
        assertThat(lab.must(APPLY)).contains("No changes");
    }

    @Test
    void mariadb_failsNoRequest() throws Exception {
        new WordPressSite(lab, directory).install();
        String before = password("blog");
        requireRefusalOfSet();

        lab.underLoad(
                SITE + WordPressSite.PAGE,
                () -> {
                    killRotationAt("database-password", "check blog-node2");
                    lab.must(ROTATE + "database-password");
                    return rotateServerCredentials();
                });

        assertThat(onNode(MARIADB.formatted(before, "wordpress", "SELECT 1")).output())
                .contains("Access denied");
        lab.switchOver("node2");
        lab.must(APP + "run blog -- php public/wp-cron.php");
        assertThat(lab.must(APPLY)).contains("No changes");
    }
}
