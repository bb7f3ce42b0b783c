package io.aplomb.system.vip;

import static io.aplomb.system.vip.VirtualIp.ADDRESS;
import static io.aplomb.system.vip.VirtualIp.GLOBAL;
import static io.aplomb.system.vip.VirtualIp.instance;
import static io.aplomb.system.vip.VirtualIp.router;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.lab.machine.LabProcess;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests SIGHUP: unchanged parts keep running, and the rest follows the new file. */
@Timeout(240)
@Execution(ExecutionMode.CONCURRENT)
@SystemTest
class VirtualIpReloadTest {
    private static final String RELOADED = "configuration reloaded";
    private static final String ADDED = "192.168.1.101";
    private static final String SECOND_ADDRESS = "192.168.1.102";

    /** Slow enough that a busy machine is not mistaken for a dead one. */
    private static final String OPTIONS = "version 3\n advert_int 0.5";

    @TempDir private Path directory;

    @Test
    void reload_changesWhatChanged_andTheMasterStaysMaster() throws Exception {
        try (Lan lan = new Lan(directory, 3)) {
            PacketCapture tap = lan.tap(3);
            LabProcess first = lan.aplomb(1, router(150, OPTIONS));
            lan.awaitOnlyHolder(1, 2, ADDRESS);
            lan.aplomb(2, router(100, OPTIONS));
            lan.awaitLog(2, "INITIALIZE -> BACKUP");

            Path deleted = directory.resolve("deleted");
            String notify = OPTIONS + "\n notify_deleted \"/usr/bin/touch " + deleted + "\"";
            String second = instance("VI_2", 52, "eth0", 100, notify, List.of(ADDED + "/24"));
            lan.reload(1, first, router(150, OPTIONS) + second, RELOADED);
            lan.await("a new one starts", () -> lan.holds(1, ADDED));

            List<String> both = List.of(ADDRESS + "/24", SECOND_ADDRESS + "/24");
            lan.reload(1, first, GLOBAL + instance("VI_1", "eth0", 150, OPTIONS, both), RELOADED);
            assertThat(lan.holds(1, SECOND_ADDRESS)).isTrue();
            assertThat(lan.holds(1, ADDED)).isFalse();
            lan.await("the script of the deleted one", () -> Files.exists(deleted));

            lan.reload(1, first, "vrrp_instance VI_1 {\n interfaec eth0\n}\n", "stays");
            assertThat(lan.holds(1, ADDRESS)).isTrue();
            assertThat(lan.countLogLines(1, "interfaec")).isPositive();

            assertThat(lan.countLogLines(1, "VI_1: ")).as("transitions").isEqualTo(2);
            assertThat(tap.adverts())
                    .filteredOn(advert -> advert.datagram().vrid() == VirtualIp.ROUTER)
                    .isNotEmpty()
                    .allSatisfy(advert -> assertThat(advert.sender()).isEqualTo("192.168.1.11"))
                    .allSatisfy(advert -> assertThat(advert.priority()).isEqualTo(150));

            lan.reload(1, first, router(50, OPTIONS), RELOADED);
            lan.awaitOnlyHolder(2, 2, ADDRESS);
        }
    }

    @Test
    void reload_ofTheGroup_keepsWhatItsMembersHold() throws Exception {
        try (Lan lan = new Lan(directory, 3, 2)) {
            PacketCapture tap = lan.tap(3);
            String one = router(150, OPTIONS);
            LabProcess process = lan.aplomb(1, one);
            lan.awaitOnlyHolder(1, 2, ADDRESS);
            lan.reload(1, process, VirtualIp.group(150, OPTIONS), RELOADED);
            assertThat(lan.holds(1, ADDRESS)).isTrue();
            lan.await("the new member joins", () -> lan.holds(1, VirtualIp.SECOND));
            lan.reload(1, process, one, RELOADED);
            assertThat(lan.holds(1, ADDRESS)).isTrue();
            assertThat(lan.holds(1, VirtualIp.SECOND)).isFalse();
            assertThat(tap.adverts())
                    .allSatisfy(advert -> assertThat(advert.priority()).isEqualTo(150));
        }
    }
}
