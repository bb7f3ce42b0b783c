package io.aplomb.system.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.DatabaseStatus.DatabasePhase;
import io.aplomb.api.platform.DatabaseStatus.MemberState;
import io.aplomb.databases.admin.SetStatus;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.Signal;
import io.aplomb.testkit.Polling;
import java.nio.file.Files;

/**
 * Failures that every engine must survive. Each begins and ends with a healthy set, and ends with
 * the check of all writes.
 */
public record CommonScenarios(DatabaseLab lab) {
    /** The server of the primary is killed, and its machine lives on. */
    public void killPrimaryServer() throws Exception {
        SetStatus before = lab.status();
        lab.signalServer(lab.primary(), "KILL");
        lab.await("a new epoch begins", now -> now.epoch() > before.epoch());
        lab.awaitHealthy();
    }

    /** The machine of the primary loses power, and boots after the failover. */
    public void powerOffPrimary() throws Exception {
        LabMachine old = lab.primary();
        old.powerOff();
        assertThat(lab.awaitWrite()).isNotEqualTo(old.name());
        lab.cluster().bootAgain(old);
        assertThat(lab.awaitHealthy().primary())
                .as("there is no fail-back")
                .isNotEqualTo(old.name());
    }

    /** The primary is cut off from the other nodes, but not from its clients. */
    public void partitionPrimary() throws Exception {
        LabMachine old = lab.primary();
        for (LabMachine other : lab.cluster().machines()) {
            if (other != old) {
                lab.cluster().loseFrames(old, other);
                lab.cluster().loseFrames(other, old);
            }
        }
        long cutNs = System.nanoTime();
        assertThat(lab.awaitWrite()).isNotEqualTo(old.name());
        assertThat(lab.writesSince(old, cutNs)).isZero();
        lab.cluster().heal();
        lab.awaitHealthy();
    }

    /** The servers of the primary and of a replica are killed together. */
    public void killPrimaryAndReplica() throws Exception {
        SetStatus before = lab.status();
        LabMachine primary = lab.primary();
        lab.signalServer(lab.replicas().getFirst(), "KILL");
        lab.signalServer(primary, "KILL");
        lab.await("a new epoch begins", now -> now.epoch() > before.epoch());
        lab.awaitHealthy();
    }

    /** A replica's machine loses power, which causes no election. */
    public void powerOffReplica() throws Exception {
        SetStatus before = lab.status();
        LabMachine replica = lab.replicas().getLast();
        replica.powerOff();
        assertThat(lab.awaitWrite()).isEqualTo(before.primary());
        lab.await("the replica is no voter", now -> !member(now, replica).voter());
        lab.cluster().bootAgain(replica);
        assertThat(lab.awaitHealthy().epoch()).isEqualTo(before.epoch());
    }

    /** The primary's daemon is killed and started again, which causes no election. */
    public void restartDaemon() throws Exception {
        SetStatus before = lab.status();
        lab.cluster().restartDaemon(lab.primary(), Signal.KILL);
        assertThat(lab.awaitHealthy().epoch()).isEqualTo(before.epoch());
    }

    /**
     * As {@link #restartDaemon}, when the log that the new daemon replays has an earlier session.
     */
    public void restartDaemonAfterPowerLoss() throws Exception {
        powerOffAll();
        restartDaemon();
    }

    /** The administrator moves the primary. */
    public void switchover() throws Exception {
        String target = lab.replicas().getFirst().name();
        lab.db("switchover main --to " + target);
        lab.db("switchover main --to " + target); // a repetition changes nothing
        assertThat(lab.awaitHealthy().primary()).isEqualTo(target);
    }

    /** The administrator puts the primary's node in standby, which causes a switchover. */
    public void standby() throws Exception {
        LabMachine old = lab.primary();
        lab.cluster().pcs(old, "node standby " + old.name());
        lab.await(
                "another node serves",
                now ->
                        now.phase() == DatabasePhase.SERVING
                                && member(now, old).state() == MemberState.OFFLINE);
        lab.cluster().pcs(old, "node unstandby " + old.name());
        lab.awaitHealthy();
    }

    /** The main process of the primary is stopped by a signal. */
    public void hangPrimary() throws Exception {
        SetStatus before = lab.status();
        lab.signalServer(lab.primary(), "STOP");
        lab.await("a new epoch begins", now -> now.epoch() > before.epoch());
        lab.awaitHealthy();
    }

    /**
     * The primary is killed while a replica's crash recovery lasts beyond the hang timeout. It
     * needs three servers.
     *
     * @param findRecovery a shell command that prints the process which is recovering, or fails if
     *     there is none yet. That process is suspended
     */
    public void killPrimaryDuringARecovery(String findRecovery) throws Exception {
        LabMachine old = lab.primary();
        LabMachine recovering = lab.replicas().getFirst();
        String pid = lab.killAndSuspendRecovery(recovering, findRecovery);
        try {
            lab.await("the recovery is shown", now -> isRecovering(now, recovering));
            lab.signalServer(old, "KILL");
            lab.await(
                    "the third node serves",
                    now ->
                            now.phase() == DatabasePhase.SERVING
                                    && !now.primary().equals(old.name()));
            assertThat(lab.awaitWrite()).isNotIn(old.name(), recovering.name());
            Polling.pause(25_000); // longer than the hang timeout
            assertThat(recovering.run("cat", "/proc/" + pid + "/status").output())
                    .as("the server's log: %s", Files.readString(DatabaseLab.log(recovering)))
                    .contains("T (stopped)");
            lab.await("it is still shown", now -> isRecovering(now, recovering));
        } finally {
            recovering.run("sh", "-c", "kill -CONT " + pid);
        }
        lab.awaitHealthy();
    }

    private static boolean isRecovering(SetStatus status, LabMachine server) {
        return !member(status, server).voter()
                && member(status, server).progress().matches(".*(recovering|replaying).*");
    }

    /** All machines lose power at once. */
    public void powerOffAll() throws Exception {
        for (LabMachine machine : lab.cluster().machines()) {
            machine.powerOff();
        }
        for (LabMachine machine : lab.cluster().machines()) {
            lab.cluster().bootAgain(machine);
        }
        lab.awaitHealthy();
    }

    /** Returns the status of one node. */
    public static SetStatus.MemberStatus member(SetStatus status, LabMachine machine) {
        return status.members().stream()
                .filter(each -> each.node().equals(machine.name()))
                .findFirst()
                .orElseThrow();
    }
}
