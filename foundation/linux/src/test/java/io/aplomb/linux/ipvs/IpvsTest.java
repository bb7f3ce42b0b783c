package io.aplomb.linux.ipvs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Compares the detection of IPVS with a second source. */
class IpvsTest {

    @Test
    void open_detectsKernelSupport() throws Exception {
        try (Ipvs ipvs = Ipvs.open().orElse(null)) {
            // A kernel with IPVS exposes its table.
            assertThat(ipvs != null).isEqualTo(Files.exists(Path.of("/proc/net/ip_vs")));
        }
    }
}
