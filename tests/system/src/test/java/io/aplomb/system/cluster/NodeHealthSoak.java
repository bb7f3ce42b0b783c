package io.aplomb.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.aplomb.api.platform.DatabaseStatus.DatabaseLoad;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.databases.model.Engine;
import io.aplomb.host.rpc.Json;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.Signal;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.cluster.lab.ClusterLab;
import io.aplomb.system.database.DatabaseLab;
import io.aplomb.testkit.DocumentedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a monitor's result moves a resource, and that the status shows a database's load. */
@RunsClusters
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NodeHealthSoak {
    private static final String MONITORING =
            """
            mondir = %s
            hostgroup here localhost

            watch here
                service raid
                    interval 1s
                    monitor raid.monitor ;;
                    redistribute health.alert
            """;

    private DatabaseLab databases;
    private ClusterLab lab;
    private LabMachine first;

    @BeforeAll
    void boot(@TempDir Path directory) throws Exception {
        databases = DatabaseLab.boot(directory, Launcher.built(), Engine.POSTGRESQL, 2);
        lab = databases.cluster();
        first = lab.machine("db1");
    }

    @AfterAll
    void end() throws Exception {
        if (databases != null) {
            databases.close();
        }
    }

    @Test
    void resource_leavesADegradedNode_andReturnsAfterTheRepair() throws Exception {
        Path status = Files.writeString(lab.shared().resolve("status"), "0");
        Path monitor =
                Files.writeString(
                        lab.shared().resolve("raid.monitor"),
                        "#!/bin/sh\nexit $(cat %s)\n".formatted(status));
        Files.setPosixFilePermissions(monitor, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path file =
                Files.writeString(
                        lab.shared().resolve("mon.cf"), MONITORING.formatted(lab.shared()));
        first.runChecked("cp", file.toString(), "/etc/aplomb/mon.cf");
        lab.daemon(first).signal(Signal.HUP);
        lab.pcs(
                first,
                DocumentedText.block("docs/guides/hardware.md", "aplomb pcs property")
                        .strip()
                        .replace("aplomb pcs ", ""));
        lab.pcs(
                first,
                "resource create vip aplomb:IPaddr2 ip=192.168.1.100 meta resource-stickiness=0 --disabled");
        lab.pcs(first, "constraint location vip prefers db1=100 db2=50");
        lab.pcs(first, "resource enable vip");
        awaitAddressOn(first);

        Files.writeString(status, "1");
        awaitAddressOn(lab.machine("db2"));
        assertThat(lab.runOrFail(first, "attrd_updater", "-Q", "-n", "#health-here-raid"))
                .contains("yellow");

        Files.writeString(status, "0");
        awaitAddressOn(first);
    }

    private void awaitAddressOn(LabMachine machine) throws Exception {
        lab.await(
                "the address is on " + machine.name(),
                () -> machine.run(List.of("ip", "address")).output().contains("192.168.1.100/"));
    }

    @Test
    void status_showsTheLoadOfEveryDatabaseServer() throws Exception {
        databases.create("create", "");

        lab.await(
                "both servers have a rate",
                () -> loads().stream().filter(load -> load.perSecond() > 0).count() == 2);
        assertThat(loads())
                .allMatch(load -> load.connections() > 0 && load.maxConnections() == 100);
    }

    private List<DatabaseLoad> loads() throws IOException {
        String json = lab.run(first, "status", "--json").output();
        String platform = JsonParser.parseString(json).getAsJsonObject().get("platform").toString();
        return Optional.ofNullable(Json.read(platform, PlatformSnapshot.class).cluster()).stream()
                .flatMap(cluster -> cluster.databases().stream())
                .flatMap(database -> database.members().stream())
                .flatMap(member -> Stream.ofNullable(member.load()))
                .toList();
    }
}
