package io.aplomb.system.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.databases.model.Engine;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.Signal;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the guide's settings of connection pools in switchovers of MariaDB. The clients, in
 * tests/soak/pools, never retry, and print a line for each request.
 */
@RunsClusters
class DatabasePoolsSoak {
    private static final int SWITCHOVERS = Integer.getInteger("switchovers", 10);
    private static final String PYTHON = "/var/cache/aplomb-tests/django/bin/python";
    private static final String STOP = "/run/pools.stop";
    private static final String CONFIGURATION =
            """
            listen database
                bind 127.0.0.1:6432
                timeout connect 5s
                timeout client 1h
                timeout server 1h
                server primary main.promoted.aplomb:3306
            """;

    /** The client that lacks the settings, and so shows that the test can fail. */
    private static final String UNCHECKED = "django-unchecked";

    private static final Map<String, String> CLIENTS =
            Map.of(
                    UNCHECKED,
                    PYTHON + " django_site.py 600 False",
                    "django",
                    PYTHON + " django_site.py 600 True",
                    "django-unpooled",
                    PYTHON + " django_site.py 0 False",
                    "php",
                    "php pdo.php false",
                    "php-persistent",
                    "php pdo.php true",
                    "rails",
                    "ruby rails.rb",
                    "hikari",
                    Path.of(System.getProperty("java.home"), "bin", "java")
                            + " -Dcom.zaxxer.hikari.aliveBypassWindowMs=0 -cp"
                            + " $(printf '/usr/share/java/%s.jar:' HikariCP slf4j-api mariadb-java-client)"
                            + " Hikari.java");

    @Test
    void switchovers_rarelyFailARequestOfAPoolThatChecksItsConnections(@TempDir Path directory)
            throws Exception {
        assumeTrue(Files.exists(Path.of(PYTHON)), "run tests/soak/install-pools");
        try (DatabaseLab lab = DatabaseLab.boot(directory, Launcher.built(), Engine.MARIADB, 2)) {
            DatabaseSoak.setUp(lab);
            lab.execute(lab.primary(), "CREATE TABLE visits (id serial PRIMARY KEY)");
            LabMachine balancer = lab.cluster().machine("db3");
            startClients(lab, balancer);
            for (int i = 0; i < SWITCHOVERS; i++) {
                awaitRequests(lab, balancer);
                lab.db(lab.switchover());
                lab.awaitHealthy();
            }
            awaitRequests(lab, balancer);
            balancer.runChecked("touch", STOP);

            Map<String, Long> failures = new TreeMap<>();
            for (String name : CLIENTS.keySet()) {
                failures.put(name, count(balancer, name, "failed"));
                System.out.printf(
                        "%s: %d ok, %d failed%n",
                        name, count(balancer, name, "ok"), failures.get(name));
                lines(balancer, name, "failed").stream().distinct().forEach(System.out::println);
            }
            assertThat(failures.remove(UNCHECKED)).isGreaterThan(SWITCHOVERS / 2);
            // As the guide says, a connection can be closed in the instant after its check.
            assertThat(failures.values()).allMatch(count -> count <= SWITCHOVERS / 5);
        }
    }

    private static void startClients(DatabaseLab lab, LabMachine balancer) throws Exception {
        balancer.runChecked("sh", "-c", "echo \"$0\" >/etc/aplomb/haproxy.cfg", CONFIGURATION);
        lab.cluster().daemon(balancer).signal(Signal.HUP);
        String connect = "mariadb -h127.0.0.1 -P6432 -uapp -papp -e 'SELECT 1'";
        lab.cluster()
                .await(
                        "the balancer serves",
                        () -> balancer.run("sh", "-c", connect).exitCode() == 0);
        Path scripts = ProjectDirectory.root().resolve("tests/soak/pools");
        for (Map.Entry<String, String> each : CLIENTS.entrySet()) {
            balancer.start(
                    List.of(
                            "sh",
                            "-c",
                            "cd '%s' && exec %s %s".formatted(scripts, each.getValue(), STOP)),
                    balancer.directory().resolve(each.getKey()));
        }
    }

    /** Waits until a further request of each client has succeeded. */
    private static void awaitRequests(DatabaseLab lab, LabMachine balancer) throws Exception {
        for (String name : CLIENTS.keySet()) {
            long before = count(balancer, name, "ok");
            lab.cluster().await(name + " is served", () -> count(balancer, name, "ok") > before);
        }
    }

    private static long count(LabMachine balancer, String name, String result) throws IOException {
        return lines(balancer, name, result).size();
    }

    private static List<String> lines(LabMachine balancer, String name, String result)
            throws IOException {
        return Files.readString(balancer.directory().resolve(name))
                .lines()
                .filter(line -> line.startsWith(result))
                .toList();
    }
}
