package io.aplomb.system;

import io.aplomb.system.KeepalivedFileTest.Program;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Validates the expectations of {@link IpvsKernelTest} with the real keepalived. */
@SystemTest
@Timeout(900)
class IpvsKeepalivedSoak {
    @TempDir private Path directory;

    @Test
    void natAndDirectRouting_carryTraffic_andFollowTheChecks() throws Exception {
        IpvsKernelTest.checkNatAndDirectRouting(Program.KEEPALIVED, directory);
    }
}
