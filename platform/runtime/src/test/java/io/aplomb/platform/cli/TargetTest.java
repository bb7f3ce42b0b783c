package io.aplomb.platform.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.platform.apply.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the choice of the place where a command runs. */
class TargetTest {
    private static final String FILE =
            """
            name: shop
            machines: {n1: 192.0.2.11, n2: 192.0.2.12, n3: 192.0.2.13, n4: 192.0.2.14, w: 192.0.2.15}
            witness: w
            entry: {address: 192.0.2.100}
            database: {engine: postgresql, on: [n3, n4]}
            applications:
              web: {on: [n2, n3], command: serve}
              api: {on: [n4], command: serve, port: 8090, path: /api}
            """;

    @TempDir private Path directory;

    @BeforeEach
    void writeFile() throws IOException {
        Files.writeString(directory.resolve("platform.yaml"), FILE);
    }

    private Invocation invocation(String line) throws IOException {
        String file = directory.resolve("platform.yaml").toString();
        return Invocation.of(List.of(line.replace("FILE", file).split(" ", -1)));
    }

    private Target target(String machine, String line) throws IOException {
        return Target.of(
                invocation(line),
                Map.of("APLOMB_NODE", machine, "APLOMB_STATE", directory.toString()),
                directory);
    }

    @ParameterizedTest
    @CsvSource({
        "laptop, status, SSH",
        "laptop, secret set key, SSH",
        "laptop, apply, SSH",
        "laptop, drill --random --seed 1 FILE, SSH",
        "laptop, rebuild --key key, SSH",
        "laptop, doctor --lang fr --json, SSH",
        "laptop, app run web -- ls --lab --help, SSH",
        "laptop, node standby n2, SSH",
        "laptop, node unstandby n2, SSH",
        "laptop, alert test, SSH",
        "n1, resource cleanup web, HERE",
        "laptop, status --lab, LAB",
        "laptop, status --state /srv/state, HERE",
        "laptop, db, HERE",
        "laptop, db switchover --lab --help, HERE",
        "laptop, plan --offline, HERE",
        "laptop, doctor --json haproxy.cfg, HERE",
        "laptop, rebuild absent.yaml --key key, HERE",
        "n1, status, HERE",
        "n1, apply --file FILE, HERE",
        "n1, logs --on n1, HERE",
        "n1, logs --on n2, SSH",
        "n1, volume export files --on n2, HERE",
        "n1, apply --lab, LAB",
        "w, doctor, HERE",
        "w, apply, SSH"
    })
    void target_besideThePlatformFile(String machine, String line, Target expected)
            throws IOException {
        assertThat(target(machine, line)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "resource cleanup web, true",
        "cluster start n2, true",
        "resource enable web -f cib.xml, false",
        "cluster destroy, false",
        "node unmaintenance, false",
        "pcs status, true",
        "node, false"
    })
    void commandOfPcs_hasATarget_onlyIfTheStatusAdvisesIt(String line, boolean expected) {
        assertThat(Invocation.supports(List.of(line.split(" ", -1)))).isEqualTo(expected);
    }

    @Test
    void memberOfACluster_ignoresAFileThatItWasNotGiven() throws IOException {
        Files.createFile(directory.resolve("membership"));
        assertThat(target("other", "db status --file FILE")).isEqualTo(Target.SSH);

        Files.writeString(directory.resolve("platform.yaml"), "not valid");

        assertThat(target("other", "db status")).isEqualTo(Target.HERE);
        assertThat(target("other", "maintain")).isEqualTo(Target.HERE);
    }

    @Test
    void rebuild_onANewMachine_staysThereBesideTheFormerFile() throws IOException {
        Files.createFile(directory.resolve("admin.sock"));

        assertThat(target("new1", "rebuild --key key")).isEqualTo(Target.HERE);
        assertThat(target("new1", "rebuild --key key --file FILE")).isEqualTo(Target.SSH);
    }

    @Test
    void withoutAFile_aCommandRunsHere_unlessItNamesOne() throws IOException {
        Files.delete(directory.resolve("platform.yaml"));

        assertThat(target("laptop", "status")).isEqualTo(Target.HERE);
        assertThatThrownBy(() -> target("laptop", "status --file FILE"))
                .hasMessageStartingWith("there is no file");
    }

    @ParameterizedTest
    @CsvSource({
        "plan --lab, '', platform.yaml, plan",
        "plan --lab a.yaml, '', a.yaml, plan a.yaml",
        "plan a.yaml --lab trial, trial, a.yaml, plan a.yaml",
        "plan --lab=trial --show, trial, platform.yaml, plan --show",
        "plan --lab --show, '', platform.yaml, plan --show",
        "drill --lab --json d.json a.yaml, '', a.yaml, drill --json d.json a.yaml",
        "maintain --file a.yaml --lab -- ls --file b, '', a.yaml, maintain --file=a.yaml -- ls --file b",
        "db --file=a.yaml --lab trial status --json, trial, a.yaml, db status --json"
    })
    void options_areRemovedFromTheArguments(String line, String lab, String file, String rest)
            throws IOException {
        Invocation invocation = invocation(line);

        assertThat(invocation.lab()).hasValue(lab);
        assertThat(invocation.file()).isEqualTo(file);
        assertThat(String.join(" ", invocation.localArguments())).isEqualTo(rest);
    }

    @ParameterizedTest
    @CsvSource({
        "status --file, --file needs a value",
        "status --on --json, --on needs a value",
        "status --lab a --lab b, --lab is given twice",
        "apply a.yaml --file b.yaml, both b.yaml and a.yaml"
    })
    void badOptions_areRefused(String line, String error) {
        assertThatThrownBy(() -> invocation(line)).hasMessageContaining(error);
    }

    @ParameterizedTest
    @CsvSource({
        "status, n1 n2 n3 n4",
        "app run api -- ls web, n4 n1 n2 n3",
        "app logs web, n2 n3 n1 n4",
        "db shell --read-only, n3 n4 n1 n2",
        "db status, n1 n2 n3 n4",
        "doctor --on w, w"
    })
    void machines_beginWithTheBest(String line, String machines) throws IOException {
        String file = directory.resolve("platform.yaml").toString();

        assertThat(Target.machines(invocation(line), Source.describe(file)))
                .containsExactly(machines.split(" ", -1));
    }
}
