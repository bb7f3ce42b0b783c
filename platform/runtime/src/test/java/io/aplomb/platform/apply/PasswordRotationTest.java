package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.databases.model.Credential;
import io.aplomb.platform.compile.Background;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.job.JobState;
import io.aplomb.testkit.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After each change of the cluster, these tests require that every process can still log in. */
@SuppressWarnings("NullAway.Init")
class PasswordRotationTest {
    private static final String FILE =
            """
            name: portal
            machines: {n1: 192.0.2.11, n2: 192.0.2.12, w: 192.0.2.14}
            witness: w
            entry: {address: 192.0.2.100}
            applications:
              web:
                on: [n1, n2]
                files: web
                command: ./server
                workers: {mail: {command: ./mail}}
                jobs: {clean: {schedule: "* * * * *", command: ./clean}}
                environment:
                  PGUSER: ${DATABASE_USER}
                  SMTP_USER: portal
                  DSN: "dbname=portal user=${DATABASE_USER} password='${DATABASE_PASSWORD}'"
            database: {engine: %s, on: [n1, n2]}
            """;
    private static final String TEMPORARY = "aplomb_as_portal";

    @TempDir private Path directory;
    private FakePlatform platform;
    private FakeCluster cluster;
    private String file = "";
    private final Map<String, Process> processes = new HashMap<>();

    /** A running program, with the number of the password that it has got at its start. */
    private record Process(String variables, int password) {}

    private void build(String engine) throws Exception {
        file = FILE.formatted(engine);
        platform = new FakePlatform(directory, file);
        cluster = platform.cluster;
        processes.clear();
        checkLogins("", engine);
        cluster.afterChange = change -> checkLogins(change, engine);
    }

    private List<Definition> definitions() {
        try {
            var cib = new Observer(cluster).cib();
            return Stream.concat(
                            Instance.all(cib).stream().map(Instance::definition),
                            Background.all(cib).stream()
                                    .filter(each -> !each.isJob())
                                    .map(Background::definition))
                    .toList();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private void checkLogins(String change, String engine) {
        int password = cluster.data.password;
        int previous = cluster.data.previousPassword;
        for (Definition each : definitions()) {
            String variables = each.parameters().getOrDefault("environment", "");
            Process process = processes.get(each.id());
            if (process == null
                    || !process.variables().equals(variables)
                    || change.equals("resource restart " + each.id())) {
                process = new Process(variables, variables.contains(".old}") ? previous : password);
                processes.put(each.id(), process);
            }
            List<Integer> accepted = new ArrayList<>();
            boolean temporary = variables.contains("DATABASE_USER=" + TEMPORARY);
            if (!temporary) {
                accepted.add(password);
            }
            if (previous != 0 && (temporary || !engine.equals("postgresql"))) {
                accepted.add(previous);
            }
            assertThat(process.password()).as("%s after %s", each.id(), change).isIn(accepted);
        }
    }

    private void rotate(boolean force) throws Exception {
        Credential credential = cluster.databases().credentials()[0];
        new PasswordRotation(cluster, credential, platform.printed::add).run(force);
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mariadb"})
    void rotation_killedAfterAnyChange_isFinishedByTheNextRun(String engine) throws Exception {
        build(engine);
        cluster.log.clear();
        rotate(false);
        int changes = cluster.log.size();
        assertThat(cluster.data.password).isEqualTo(2);
        assertThat(processes).hasSizeGreaterThan(2);

        for (int last : Seeds.sample(changes - 1)) {
            int before = cluster.data.password;
            cluster.log.clear();
            cluster.killedAfter = last;
            assertThatThrownBy(() -> rotate(false)).isInstanceOf(FakeCluster.Killed.class);
            cluster.killedAfter = -1;

            rotate(false);

            assertThat(cluster.data.password).isEqualTo(before + 1);
            assertThat(cluster.secrets).containsExactly("database-password");
            assertThat(cluster.serversInMaintenance()).isEmpty();
            assertThat(cluster.journal.pendingInstances()).isEmpty();
        }
        platform.assertConverged(file);
    }

    @Test
    void otherClientOfTheOwner_stopsTheRotationBeforeThePasswordChanges() throws Exception {
        build("postgresql");
        cluster.data.ownerClients.add("192.0.2.77");

        assertThatThrownBy(() -> rotate(false)).hasMessageContaining("192.0.2.77 still log in");

        assertThat(cluster.data.password).isEqualTo(1);
        assertThat(definitions().getFirst().parameters().get("environment"))
                .contains(
                        "DATABASE_NAME=portal ",
                        "SMTP_USER=portal",
                        "PGUSER=" + TEMPORARY,
                        "dbname=portal user=%s password=".formatted(TEMPORARY),
                        "//%s:{secret:database-password.old:url}@".formatted(TEMPORARY),
                        "/portal?user=%s&password={secret:database-password.old:url}"
                                .formatted(TEMPORARY))
                .doesNotContain("{secret:database-password}", "{secret:database-password:url}");
        rotate(true);
        assertThat(cluster.data.password).isEqualTo(2);
        platform.assertConverged(file);
    }

    @Test
    void runningJob_keepsThePreviousPasswordUntilItEnds() throws Exception {
        build("mariadb");
        cluster.applications.jobs.add(
                new JobState(
                        "web.job-clean", "", 0, 0, new JobState.Run(1, "n1", true, ""), 0, ""));

        assertThatThrownBy(() -> rotate(false)).hasMessageContaining("is still running");

        assertThat(cluster.data.previousPassword).isEqualTo(1);
        cluster.applications.jobs.clear();
        rotate(false);
        assertThat(cluster.data.previousPassword).isZero();
    }

    @Test
    void machineInStandby_preventsEveryChange() throws Exception {
        build("mariadb");
        cluster.standby.add("n2");
        cluster.log.clear();

        assertThatThrownBy(() -> rotate(false)).hasMessageContaining("n2 is in standby");

        assertThat(cluster.log).isEmpty();
    }

    @Test
    void machineThatIsOffline_isLeftOut() throws Exception {
        build("mariadb");
        cluster.offline.add("n2");
        cluster.allowsOutages = true; // the balancers hold the requests for the last instance
        cluster.afterChange = _ -> {};

        rotate(false);

        assertThat(cluster.data.password).isEqualTo(2);
        assertThat(cluster.log)
                .contains("resource restart web-n1-8080")
                .doesNotContain("resource restart web-n2-8080");
    }

    @Test
    void runThatBeginsJustBeforeItsJobChanges_isAwaited() throws Exception {
        build("postgresql");
        JobState running =
                new JobState("web.job-clean", "", 0, 0, new JobState.Run(1, "n1", true, ""), 0, "");
        Credential credential = cluster.databases().credentials()[0];
        PasswordRotation rotation =
                new PasswordRotation(
                        cluster,
                        credential,
                        line -> {
                            if (line.startsWith("restart web.job-clean")) {
                                cluster.applications.jobs.add(running);
                            }
                        });

        assertThatThrownBy(() -> rotation.run(false)).hasMessageContaining("is still running");
        assertThatThrownBy(() -> rotate(false)).hasMessageContaining("is still running");

        assertThat(cluster.data.password).isEqualTo(1);
    }
}
