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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests, on one cluster of three machines that have joined by themselves, what the members share:
 * keys, secrets, networks, the configuration and files. The last test removes a member.
 */
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@RunsClusters
@Order(5)
class ClusterMembersTest {
    @TempDir private static Path directory;

    private ClusterLab lab;
    private LabMachine n1;
    private LabMachine n3;

    @BeforeAll
    void machinesJoinByThemselves() throws Exception {
        lab =
                ClusterLab.boot(
                        directory,
                        Launcher.built(),
                        List.of("n1", "n2", "n3"),
                        List.of("192.168.1.", "192.168.2."));
        n1 = lab.machine("n1");
        n3 = lab.machine("n3");
        SharedStateSteps.writeFirstFiles(lab);
        lab.startDaemons(lab.machines());
        List<String> joins =
                lab.runOrFail(n1, "cluster", "init", "members", "addr=" + n1.address())
                        .lines()
                        .filter(line -> line.matches("  echo \\S+ \\| aplomb cluster join .*"))
                        .map(line -> line.replace("| aplomb", "| " + Launcher.built()))
                        .toList();
        assertThat(joins).hasSize(2);
        lab.machine("n2").runChecked("sh", "-c", joins.getFirst());
        n3.runChecked("sh", "-c", joins.getLast());
    }

    @BeforeEach
    void allAreOnline() throws Exception {
        lab.awaitStatus(n1, "Online: [ n1 n2 n3 ]");
    }

    @AfterEach
    void repair() throws Exception {
        lab.repair();
    }

    @AfterAll
    void end() throws Exception {
        if (lab != null) {
            lab.close();
        }
    }

    private static String links(LabMachine machine) throws IOException {
        return AdminSocket.of(machine).ask("corosync-cfgtool", "-s").output();
    }

    @Test
    @Order(1)
    void secret_reachesItsResource_alsoAfterTheKeysAreReplaced() throws Exception {
        lab.pcs(n1, "property set stonith-enabled=false");
        SharedStateSteps.useSecret(lab);
        SharedStateSteps.rotateKeys(lab);
        SharedStateSteps.assertNoFileHasTheSecret(lab);
        SharedStateSteps.removeUsersOfSecret(lab);
        lab.pcs(n1, "property unset stonith-enabled");
    }

    @Test
    @Order(2)
    void member_cannotJoinTwice_andLearnsNewFingerprints() throws Exception {
        String token = lab.pcs(n1, "cluster token").lines().findFirst().orElseThrow();
        ProgramResult again = lab.run(n3, "cluster", "join", n1.address(), "-p", token);
        assertThat(again.output()).contains("already a member of the cluster 'members'");
        memberThatMissedAnAdmissionLearnsTheFingerprint();
        formerMemberLearnsNewFingerprints();
        successorStaysAuthenticatedWhileItsPredecessorIsRemoved();
        successorIsAddedAfterAnInterruptedRemoval();
        watchdogsOfAllNodesAreReported();
    }

    @Test
    @Order(3)
    void secondNetwork_keepsAMachineConnected() throws Exception {
        lab.pcs(
                n1,
                "cluster link add n1=%s n2=%s n3=%s"
                        .formatted(n1.address(1), lab.machine("n2").address(1), n3.address(1)));
        lab.await(
                "the second network works",
                () -> {
                    String links = links(n3);
                    return links.contains("LINK ID 1") && !links.contains("disconnected");
                });
        lab.unplug(n3, 0);
        lab.await("the first one does not", () -> links(n3).contains("disconnected"));
        assertThat(lab.pcs(n1, "status")).contains("Online: [ n1 n2 n3 ]");
    }

    @Test
    @Order(4)
    void configuration_underKillsAndPartitions_isLinearizable() throws Exception {
        ConfigurationSteps.run(lab);
    }

    @Test
    @Order(5)
    void files_reachTheMembers_orNoneOfThem() throws Exception {
        SharedStateSteps.startBalancers(lab);
        SharedStateSteps.rotateMachineKeys(lab);
        SharedStateSteps.rollOut(lab);
    }

    @Test
    @Order(6)
    void removedMember_isLockedOut() throws Exception {
        SharedStateSteps.removeMember(lab);
        SharedStateSteps.assertNoFileHasTheSecret(lab);
    }

    /** The daemon of n2 starts with the fingerprint of an earlier n3. */
    private void memberThatMissedAnAdmissionLearnsTheFingerprint() throws Exception {
        LabMachine n2 = lab.machine("n2");
        Path known = directory.resolve("n2/state/known-hosts");
        String hosts = Files.readString(known);
        assertThat(hosts).contains("n3 ");
        Files.writeString(known, hosts.replace("n3 ", "n3 00"));

        lab.restartDaemon(n2, Signal.KILL);
        lab.awaitDaemon(n2);

        lab.await(
                "n2 reaches n3",
                () -> AdminSocket.of(n2).ask("pcs", "cluster", "enable", "n3").succeeded());
        lab.pcs(n2, "cluster disable n3");
    }

    /** While n3 is not a member, n2 gets another certificate, as it does when it is replaced. */
    private void formerMemberLearnsNewFingerprints() throws Exception {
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

    /** This is the order of {@code machine replace} through ssh, which has no second token. */
    private void successorStaysAuthenticatedWhileItsPredecessorIsRemoved() throws Exception {
        lab.pcs(n3, "cluster destroy");
        Path known = directory.resolve("n1/state/known-hosts");
        Files.writeString(known, Files.readString(known).replace("n3 ", "n3 000000"));
        String token = lab.pcs(n3, "cluster token").lines().findFirst().orElseThrow();
        lab.pcs(n1, "host auth n3 addr=%s -p %s".formatted(n3.address(), token));

        lab.pcs(n1, "cluster node remove n3 --skip-offline");

        assertThat(known).content().contains("n3 ").doesNotContain("n3 000000");
        lab.pcs(n1, "cluster node add n3 --start --enable addr=" + n3.address());
        lab.awaitStatus(n1, "Online: [ n1 n2 n3 ]");
    }

    /**
     * The removal is committed, but n1 still has the fingerprint of an earlier n3. An interrupted
     * admission has configured n3, in an earlier generation. Only n1 has taken the first step of a
     * rotation.
     */
    private void successorIsAddedAfterAnInterruptedRemoval() throws Exception {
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

    private void watchdogsOfAllNodesAreReported() throws Exception {
        Path dog = Files.createFile(lab.shared().resolve("dog"));
        lab.pcs(n1, "property set watchdog-device=" + dog);
        lab.await("all feed it", () -> lab.pcs(n1, "property").contains("have-watchdog: true"));
        lab.pcs(n1, "property unset watchdog-device");
        lab.await(
                "have-watchdog is false",
                () -> lab.pcs(n1, "property").contains("have-watchdog: false"));
        lab.await("it is disarmed", () -> Files.readString(dog).contains("V"));
    }
}
