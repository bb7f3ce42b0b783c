package io.aplomb.system.vip;

import static io.aplomb.system.vip.VirtualIp.ADDRESS;
import static io.aplomb.system.vip.VirtualIp.FAST;
import static io.aplomb.system.vip.VirtualIp.V6;
import static io.aplomb.system.vip.VirtualIp.router;
import static io.aplomb.system.vip.VirtualIp.routerV6;
import static io.aplomb.system.vip.VirtualIp.unicast;

import io.aplomb.lab.machine.LabProcess;
import io.aplomb.lab.machine.Signal;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests interoperability between Aplomb on machine 1 and the real keepalived on machine 2. */
@Timeout(240)
@Execution(ExecutionMode.CONCURRENT)
@SystemTest
class VirtualIpKeepalivedTest {

    @TempDir private Path directory;

    @Test
    void version2_inBothRoles() throws Exception {
        String options =
                """
                version 2
                 advert_int 1
                 authentication {
                 auth_type PASS
                 auth_pass secret
                 }\
                """;
        bothRoles(ADDRESS, router(150, options), router(100, options), router(50, options));
    }

    @Test
    void addressListedTwice_isAdvertisedAsKeepalivedExpects() throws Exception {
        try (Lan lan = new Lan(directory, 2)) {
            List<String> twice = List.of(ADDRESS + "/24", ADDRESS + "/24 label eth0:1");
            lan.keepalived(2, VirtualIp.instance("VI_1", "eth0", 100, FAST, twice));
            lan.awaitOnlyHolder(2, 2, ADDRESS);
            lan.aplomb(1, VirtualIp.instance("VI_1", "eth0", 150, FAST, twice));
            lan.awaitOnlyHolder(1, 2, ADDRESS);
            lan.awaitLog(1, "warning: '" + ADDRESS + "' is listed twice");
        }
    }

    @Test
    void version3_inBothRoles() throws Exception {
        bothRoles(ADDRESS, router(150, FAST), router(100, FAST), router(50, FAST));
    }

    @Test
    void unicast_inBothRoles() throws Exception {
        bothRoles(
                ADDRESS, router(150, unicast(1)), router(100, unicast(2)), router(50, unicast(1)));
    }

    @Test
    void ipv6_inBothRoles() throws Exception {
        bothRoles(V6, routerV6(150, FAST), routerV6(100, FAST), routerV6(50, FAST));
    }

    @Test
    void ipv6_virtualMac_inBothRoles() throws Exception {
        String options = FAST + "\n use_vmac";
        bothRoles(V6, routerV6(150, options), routerV6(100, options), routerV6(50, options));
    }

    /**
     * First Aplomb has the higher priority and stops; then keepalived has the higher priority and
     * stops.
     */
    private void bothRoles(String address, String better, String theirs, String worse)
            throws Exception {
        try (Lan lan = new Lan(directory, 3)) {
            lan.serve(1);
            lan.serve(2);
            LabProcess them = lan.keepalived(2, theirs);
            lan.awaitOnlyHolder(2, 2, address);
            LabProcess us = lan.aplomb(1, better);
            lan.awaitOnlyHolder(1, 2, address);
            lan.awaitResponse(3, address, 1);
            us.signal(Signal.TERM);
            lan.awaitOnlyHolder(2, 2, address);
            lan.awaitResponse(3, address, 2);
            lan.awaitExit(us, 0);
            lan.aplomb(1, worse);
            lan.awaitLog(1, "INITIALIZE -> BACKUP");
            them.signal(Signal.TERM);
            lan.awaitOnlyHolder(1, 2, address);
            lan.awaitResponse(3, address, 1);
        }
    }
}
