package io.aplomb.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.node.NodeFiles;
import io.aplomb.cluster.pki.AuthorityRotation;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.ProgramResult;
import io.aplomb.lab.machine.Signal;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.cluster.lab.AdminSocket;
import io.aplomb.system.cluster.lab.ClusterLab;
import io.aplomb.system.cluster.lab.MarkerLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests machines that join by themselves, networks that are added and removed, and recovery after
 * losing the majority.
 */
@RunsClusters
class ClusterMembersTest {
    @TempDir private Path directory;

    private static ClusterLab withDaemons(Path directory, int machines) throws Exception {
        List<String> names = List.of("n1", "n2", "n3").subList(0, machines);
        ClusterLab lab =
                ClusterLab.boot(
                        directory, Launcher.built(), names, List.of("192.168.1.", "192.168.2."));
        lab.startDaemons(lab.machines());
        return lab;
    }

    static ClusterLab formed(Path directory, int machines) throws Exception {
        ClusterLab lab = withDaemons(directory, machines);
        List<String> setup = new ArrayList<>(List.of("cluster", "setup", "members"));
        for (LabMachine machine : lab.machines()) {
            setup.addAll(List.of(machine.name(), "addr=" + machine.address()));
        }
        LabMachine first = lab.machine("n1");
        lab.runOrFail(first, setup.toArray(String[]::new));
        lab.runOrFail(first, "cluster", "start", "--all", "--wait=60");
        return lab;
    }

    private static String links(LabMachine machine) throws IOException {
        return AdminSocket.of(machine).ask("corosync-cfgtool", "-s").output();
    }

    @Test
    void machineJoinsByItself_andASecondNetworkKeepsItConnected() throws Exception {
        try (ClusterLab lab = withDaemons(directory, 3)) {
            LabMachine n1 = lab.machine("n1");
            LabMachine n3 = lab.machine("n3");
            List<String> joins =
                    lab.runOrFail(n1, "cluster", "init", "members", "addr=" + n1.address())
                            .lines()
                            .filter(line -> line.matches("  echo \\S+ \\| aplomb cluster join .*"))
                            .map(line -> line.replace("| aplomb", "| " + Launcher.built()))
                            .toList();
            assertThat(joins).hasSize(2);
            lab.machine("n2").runChecked("sh", "-c", joins.getFirst());
            n3.runChecked("sh", "-c", joins.getLast());
            String token = lab.runOrFail(n1, "cluster", "token").lines().findFirst().orElseThrow();
            lab.awaitStatus(n1, "Online: [ n1 n2 n3 ]");
            ProgramResult again = lab.run(n3, "cluster", "join", n1.address(), "-p", token);
            assertThat(again.output()).contains("already a member of the cluster 'members'");

            memberThatMissedAnAdmissionLearnsTheFingerprint(lab);
            formerMemberLearnsNewFingerprints(lab);
            successorIsAddedAfterAnInterruptedRemoval(lab);
            watchdogsOfAllNodesAreReported(lab);

            lab.runOrFail(
                    n1,
                    "cluster",
                    "link",
                    "add",
                    "n1=" + n1.address(1),
                    "n2=" + lab.machine("n2").address(1),
                    "n3=" + n3.address(1));
            lab.await(
                    "the second network works",
                    () -> {
                        String links = links(n3);
                        return links.contains("LINK ID 1") && !links.contains("disconnected");
                    });
            lab.unplug(n3, 0);
            lab.await("the first one does not", () -> links(n3).contains("disconnected"));
            assertThat(lab.runOrFail(n1, "pcs", "status")).contains("Online: [ n1 n2 n3 ]");
        }
    }

    /** The daemon of n2 starts with the fingerprint of an earlier n3. */
    private void memberThatMissedAnAdmissionLearnsTheFingerprint(ClusterLab lab) throws Exception {
        LabMachine n2 = lab.machine("n2");
        Path known = directory.resolve("n2/state/known-hosts");
        String hosts = Files.readString(known);
        assertThat(hosts).contains("n3 ");
        Files.writeString(known, hosts.replace("n3 ", "n3 00"));

        lab.restartDaemon(n2, Signal.KILL);
        lab.awaitDaemon(n2);

        lab.await("n2 reaches n3", () -> lab.run(n2, "cluster", "enable", "n3").exitCode() == 0);
        lab.pcs(n2, "cluster disable n3");
    }

    /** While n3 is not a member, n2 gets another certificate, as it does when it is replaced. */
    private void formerMemberLearnsNewFingerprints(ClusterLab lab) throws Exception {
        LabMachine n1 = lab.machine("n1");
        lab.pcs(n1, "cluster node remove n3");
        Path known = directory.resolve("n3/state/known-hosts");
        String hosts = Files.readString(known);
        assertThat(hosts).contains("n2 ");
        Files.writeString(known, hosts.replace("n2 ", "n2 00"));

        String token = lab.pcs(n1, "cluster token").lines().findFirst().orElseThrow();
        lab.pcs(lab.machine("n3"), "cluster join %s -p %s".formatted(n1.address(), token));
        lab.awaitStatus(n1, "Online: [ n1 n2 n3 ]");

        lab.pcs(lab.machine("n2"), "cluster enable n3");
    }

    /**
     * The removal is committed, but n1 still has the fingerprint of an earlier n3. An interrupted
     * admission has configured n3, in an earlier generation. Only n1 has taken the first step of a
     * rotation.
     */
    private void successorIsAddedAfterAnInterruptedRemoval(ClusterLab lab) throws Exception {
        LabMachine n1 = lab.machine("n1");
        NodeFiles files = new NodeFiles(directory.resolve("n3/state"));
        Membership configured = files.membership().orElseThrow();
        lab.pcs(n1, "cluster node remove n3");
        Files.writeString(
                directory.resolve("n1/state/known-hosts"), "n3 00\n", StandardOpenOption.APPEND);
        AuthorityRotation rotation = new AuthorityRotation(directory.resolve("n1/state"));
        Instant now = Instant.now();
        rotation.perform(
                AuthorityRotation.Step.TRUST, rotation.successor("members", now), List.of(), now);
        String add = "cluster node add n3 --start --enable addr=" + lab.machine("n3").address();

        files.write(inGeneration(configured, configured.generation() + 1));
        assertThat(lab.run(n1, add.split(" ")).output()).contains("n3: already a member");
        files.write(inGeneration(configured, configured.generation() - 1));
        lab.pcs(n1, add);

        lab.awaitStatus(n1, "Online: [ n1 n2 n3 ]");
        assertThat(new AuthorityRotation(directory.resolve("n3/state")).export()).hasSize(2);
        assertThat(directory.resolve("n3/state/enabled")).exists();
    }

    private static Membership inGeneration(Membership known, long generation) {
        return new Membership(known.cluster(), known.id(), generation, known.members());
    }

    private static void watchdogsOfAllNodesAreReported(ClusterLab lab) throws Exception {
        LabMachine n1 = lab.machine("n1");
        Path dog = Files.createFile(lab.shared().resolve("dog"));
        lab.pcs(n1, "property set watchdog-device=" + dog);
        lab.await("all feed it", () -> lab.pcs(n1, "property").contains("have-watchdog: true"));
        lab.pcs(n1, "property unset watchdog-device");
        lab.await(
                "have-watchdog is false",
                () -> lab.pcs(n1, "property").contains("have-watchdog: false"));
        lab.await("it is disarmed", () -> Files.readString(dog).contains("V"));
    }

    /** Each machine ran alone while the other was off. The second one's changes win. */
    @Test
    void bothRanAlone_theFirstRunsNothingUntilTheyReconnect_andYields() throws Exception {
        try (ClusterLab lab = formed(directory, 2)) {
            LabMachine n1 = lab.machine("n1");
            LabMachine n2 = lab.machine("n2");
            MarkerLog log = new MarkerLog(Files.createFile(lab.shared().resolve("markers")));
            lab.runOrFail(n1, "property", "set", "stonith-enabled=false");
            lab.runOrFail(n1, "resource", "create", "m", "ocf:aplomb:Marker", log.parameter());
            n1.powerOff();
            lab.awaitStatus(n2, "No quorum: 1 of 2 voters");
            lab.runOrFail(n2, "quorum", "unblock", "--force");
            awaitMarker(lab, log, n2);
            n2.powerOff();
            lab.bootAgain(n1);
            lab.awaitDaemon(n1);
            lab.runOrFail(n1, "cluster", "start");
            lab.awaitStatus(n1, "No quorum: 1 of 2 voters");
            assertThat(lab.run(n1, "quorum", "unblock").exitCode()).isEqualTo(1);
            lab.runOrFail(n1, "quorum", "unblock", "--force");
            awaitMarker(lab, log, n1);
            lab.runOrFail(n1, "resource", "create", "later", "ocf:pacemaker:Dummy");

            lab.bootAgain(n2);
            lab.isolate(n2);
            lab.awaitDaemon(n2);
            lab.runOrFail(n2, "cluster", "start");
            lab.awaitStatus(n2, "n1 may have continued on its own since");
            lab.awaitStatus(n2, "aplomb stonith confirm n1");
            lab.heal();
            lab.awaitStatus(n2, "Online: [ n1 n2 ]");
            assertThat(lab.runOrFail(n2, "resource", "config")).contains("later");
            assertThat(log.violations("m")).as(lab.logs()).isEmpty();
        }
    }

    private static void awaitMarker(ClusterLab lab, MarkerLog log, LabMachine on) throws Exception {
        int logPosition = log.length();
        lab.await(
                "m is active on " + on.name(),
                () -> log.activeSince(logPosition, "m").equals(Optional.of(on.name())));
    }
}
