package io.aplomb.system.cluster.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.LabProcess;
import io.aplomb.lab.machine.MachineClock;
import io.aplomb.lab.machine.ProgramResult;
import io.aplomb.lab.machine.Signal;
import io.aplomb.system.RunsConcurrently;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the lab itself: that fault injection works and that the observers detect violations. */
@SystemTest
@RunsConcurrently
class ClusterLabTest {
    private static final String AGENT = "/usr/lib/ocf/resource.d/aplomb/Marker";
    private static final String ADDRESS = "192.168.1.100";

    @TempDir private Path directory;

    private ClusterLab lab() throws Exception {
        return ClusterLab.boot(
                directory,
                Path.of("/bin/true"),
                List.of("n1", "n2"),
                List.of("192.168.1.", "192.168.2."));
    }

    @Test
    void machines_findEachOtherByNameUntilACableIsPulled() throws Exception {
        try (ClusterLab lab = lab()) {
            LabMachine n1 = lab.machine("n1");
            LabMachine n2 = lab.machine("n2");
            assertThat(n1.runChecked("hostname").strip()).isEqualTo("n1");
            assertThat(reaches(n1, "n2")).isTrue();
            assertThat(reaches(n1, n2.address(1))).isTrue();

            lab.unplug(n2, 0);
            assertThat(reaches(n1, "n2")).isFalse();
            assertThat(reaches(n1, n2.address(1))).isTrue();

            lab.heal();
            lab.await("the cable is in again", () -> reaches(n1, "n2"));
            lab.isolate(n2);
            assertThat(reaches(n1, n2.address(1))).isFalse();
            n2.powerOff();
            lab.heal();
            n2.boot();
            lab.await("it has booted", () -> reaches(n1, "n2"));
        }
    }

    /** Returns whether another machine's service responds. */
    private static boolean reaches(LabMachine from, String to) throws Exception {
        String socat = RequiredTool.path("socat").toString();
        String command = "echo yes | %s -t2 - TCP4:%s:7,connect-timeout=0.5".formatted(socat, to);
        return from.run("sh", "-c", command).output().contains("yes");
    }

    @Test
    void lostFrames_areLostInOneDirectionOnly() throws Exception {
        try (ClusterLab lab = lab()) {
            LabMachine n1 = lab.machine("n1");
            LabMachine n2 = lab.machine("n2");
            assertThat(reaches(n1, "n2")).isTrue();
            Path received = n2.directory().resolve("heard");
            n2.start("socat", "-u", "UDP4-RECV:9", "CREATE:" + received);
            lab.loseFrames(n2, n1);
            assertThat(reaches(n1, "n2")).isFalse();
            lab.await(
                    "n2 hears n1",
                    () -> {
                        n1.runChecked("sh", "-c", "echo word | socat -u - UDP4-SENDTO:n2:9");
                        return n2.run("cat", received.toString()).output().contains("word");
                    });
            lab.heal();
            lab.await("nothing is lost any more", () -> reaches(n1, "n2"));
        }
    }

    @Test
    void markerActiveTwice_isSeen() throws Exception {
        try (ClusterLab lab = lab()) {
            MarkerLog log = new MarkerLog(directory.resolve("markers"));
            marker(lab.machine("n1"), log, "start");
            lab.await("n1 is active", () -> log.activeSince(0, "m").isPresent());
            marker(lab.machine("n1"), log, "stop");
            int logPosition = log.length();
            marker(lab.machine("n2"), log, "start");
            lab.await("n2 is active", () -> log.activeSince(logPosition, "m").isPresent());
            assertThat(log.activeSince(logPosition, "m")).contains("n2");
            assertThat(log.violations("m")).isEmpty();

            marker(lab.machine("n1"), log, "start");
            lab.await("both are", () -> !log.violations("m").isEmpty());
        }
    }

    private static void marker(LabMachine machine, MarkerLog log, String operation)
            throws Exception {
        machine.runChecked(
                "env",
                "OCF_ROOT=/usr/lib/ocf",
                "OCF_RESOURCE_INSTANCE=m",
                "OCF_RESKEY_" + log.parameter(),
                AGENT,
                operation);
    }

    @Test
    void addressOnTwoMachines_isSeen() throws Exception {
        try (ClusterLab lab = lab();
                AddressObserver observer = AddressObserver.watch(lab, ADDRESS);
                ClientLoad load = ClientLoad.start(lab, ADDRESS)) {
            LabMachine n1 = lab.machine("n1");
            n1.runChecked("ip", "address", "add", ADDRESS + "/24", "dev", "eth0");
            lab.await("clients are answered", () -> load.responses() > 20);
            n1.runChecked("ip", "address", "del", ADDRESS + "/24", "dev", "eth0");
            long before = load.responses();
            LabMachine n2 = lab.machine("n2");
            n2.runChecked("ip", "address", "add", ADDRESS + "/24", "dev", "eth0");
            // As an agent's gratuitous ARP would, update the client's view of who holds the
            // address.
            n2.runChecked("sh", "-c", "echo | socat - UDP4-SENDTO:192.168.1.200:9,bind=" + ADDRESS);
            lab.await("clients are answered again", () -> load.responses() > before + 20);
            assertThat(observer.violations()).isEmpty();
            assertThat(load.longestGap()).isPositive();

            n1.runChecked("ip", "address", "add", ADDRESS + "/24", "dev", "eth0");
            lab.await("two have it", () -> !observer.violations().isEmpty());
        }
    }

    @Test
    void fenceAgent_switchesAMachineOffAndOn() throws Exception {
        try (ClusterLab lab = lab()) {
            LabMachine n1 = lab.machine("n1");
            assertThat(fence(n1, "status").exitCode()).isZero();
            assertThat(fence(n1, "off").exitCode()).isZero();
            assertThat(reaches(n1, "n2")).isFalse();
            assertThat(fence(n1, "status").exitCode()).isEqualTo(2);
            assertThat(fence(n1, "on").exitCode()).isZero();
            lab.await("it has booted", () -> reaches(n1, "n2"));
            assertThat(lab.powerCommands()).containsExactly("off n2", "on n2");
        }
    }

    private static ProgramResult fence(LabMachine from, String action) throws Exception {
        String options = "action=%s\nip=192.168.1.200\nplug=n2\n".formatted(action);
        return from.run("sh", "-c", "printf '" + options + "' | fence_lab");
    }

    @Test
    void clock_jumpsOnOneMachineAlone() throws Exception {
        try (ClusterLab lab = lab()) {
            LabMachine n1 = lab.machine("n1");
            RequiredTool.path("faketime");
            MachineClock clock = MachineClock.install(n1);
            assertThat(secondsAhead(lab)).isBetween(-60L, 60L);
            clock.jump(86_400);
            assertThat(secondsAhead(lab)).isBetween(86_340L, 86_460L);
            clock.jump(-86_400);
            assertThat(secondsAhead(lab)).isBetween(-86_460L, -86_340L);
        }
    }

    /** Returns how far the first machine's clock is ahead of the second's. */
    private static long secondsAhead(ClusterLab lab) throws Exception {
        long first = Long.parseLong(lab.machine("n1").runChecked("date", "+%s").strip());
        return first - Long.parseLong(lab.machine("n2").runChecked("date", "+%s").strip());
    }

    @Test
    void frozenMachine_canLosePower() throws Exception {
        try (ClusterLab lab = lab()) {
            LabMachine n1 = lab.machine("n1");
            LabProcess program = n1.start("sleep", "600");
            lab.await("the program runs", () -> program.pid().isPresent());
            n1.signalAll(Signal.STOP);
            lab.await("the program is suspended", program::isStopped);

            n1.powerOff();

            assertThat(program.isAlive()).isFalse();
        }
    }

    @Test
    void frozenMachine_resumesWhereItStopped() throws Exception {
        try (ClusterLab lab = lab()) {
            LabMachine n1 = lab.machine("n1");
            MarkerLog log = new MarkerLog(directory.resolve("markers"));
            marker(n1, log, "start");
            lab.await("n1 is active", () -> log.activeSince(0, "m").isPresent());
            n1.signalAll(Signal.STOP);
            int logPosition = log.length();
            n1.signalAll(Signal.CONT);
            lab.await("n1 goes on", () -> log.activeSince(logPosition, "m").isPresent());
            assertThat(log.violations("m")).isEmpty();
        }
    }
}
